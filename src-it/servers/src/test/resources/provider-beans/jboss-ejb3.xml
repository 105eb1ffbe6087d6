<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<jboss:ejb-jar xmlns:jboss="urn:jboss:jakarta:2.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
               xmlns:r="urn:resource-adapter-binding:2.0" version="4.0">
  <enterprise-beans>
    <message-driven>
      <ejb-name>ForwardsBean</ejb-name>
      <resource-ref>
        <res-ref-name>jms/out</res-ref-name>
        <lookup-name>java:/jms/PROVIDER</lookup-name>
      </resource-ref>
    </message-driven>
  </enterprise-beans>
  <assembly-descriptor>
    <r:resource-adapter-binding>
      <ejb-name>*</ejb-name>
      <r:resource-adapter-name>ADAPTER.rar</r:resource-adapter-name>
    </r:resource-adapter-binding>
  </assembly-descriptor>
</jboss:ejb-jar>

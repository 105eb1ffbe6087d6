<!-- SPDX-License-Identifier: Apache-2.0 -->
<jboss:ejb-jar xmlns:jboss="urn:jboss:jakarta:2.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
               xmlns:r="urn:resource-adapter-binding:2.0" version="4.0">
  <enterprise-beans>
    <message-driven>
      <ejb-name>OrderBean</ejb-name>
      <activation-config>
        <activation-config-property>
          <activation-config-property-name>listenerPortJndi</activation-config-property-name>
          <activation-config-property-value>java:/lp/OrderPort</activation-config-property-value>
        </activation-config-property>
      </activation-config>
      <resource-ref>
        <res-ref-name>jms/QCF</res-ref-name>
        <lookup-name>java:/jms/OrdersQCF</lookup-name>
      </resource-ref>
      <resource-ref>
        <res-ref-name>jdbc/Database</res-ref-name>
        <lookup-name>java:/jdbc/Orders</lookup-name>
      </resource-ref>
      <resource-env-ref>
        <resource-env-ref-name>jms/ReplyQueue</resource-env-ref-name>
        <lookup-name>java:/jms/OrderReplies</lookup-name>
      </resource-env-ref>
    </message-driven>
  </enterprise-beans>
  <assembly-descriptor>
    <r:resource-adapter-binding>
      <ejb-name>OrderBean</ejb-name>
      <r:resource-adapter-name>backstop.rar</r:resource-adapter-name>
    </r:resource-adapter-binding>
  </assembly-descriptor>
</jboss:ejb-jar>

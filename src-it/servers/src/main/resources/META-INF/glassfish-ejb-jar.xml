<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<glassfish-ejb-jar>
  <enterprise-beans>
    <ejb>
      <ejb-name>ShipmentBean</ejb-name>
      <resource-ref>
        <res-ref-name>jms/backstop</res-ref-name>
        <jndi-name>jms/backstop</jndi-name>
      </resource-ref>
    </ejb>
  </enterprise-beans>
</glassfish-ejb-jar>

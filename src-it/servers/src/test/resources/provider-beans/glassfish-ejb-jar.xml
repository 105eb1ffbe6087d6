<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<glassfish-ejb-jar>
  <enterprise-beans>
    <ejb>
      <ejb-name>StopsBean</ejb-name>
      <mdb-resource-adapter>
        <resource-adapter-mid>ADAPTER</resource-adapter-mid>
      </mdb-resource-adapter>
    </ejb>
    <ejb>
      <ejb-name>MovesBean</ejb-name>
      <mdb-resource-adapter>
        <resource-adapter-mid>ADAPTER</resource-adapter-mid>
      </mdb-resource-adapter>
    </ejb>
    <ejb>
      <ejb-name>ForwardsBean</ejb-name>
      <resource-ref>
        <res-ref-name>jms/out</res-ref-name>
        <jndi-name>jms/PROVIDER</jndi-name>
      </resource-ref>
      <mdb-resource-adapter>
        <resource-adapter-mid>ADAPTER</resource-adapter-mid>
      </mdb-resource-adapter>
    </ejb>
  </enterprise-beans>
</glassfish-ejb-jar>

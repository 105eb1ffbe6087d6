<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<glassfish-ejb-jar>
  <enterprise-beans>
    <ejb>
      <ejb-name>BillingBean</ejb-name>
      <mdb-resource-adapter>
        <resource-adapter-mid>backstop</resource-adapter-mid>
      </mdb-resource-adapter>
    </ejb>
  </enterprise-beans>
</glassfish-ejb-jar>

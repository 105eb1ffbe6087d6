<jboss:ejb-jar xmlns:jboss="urn:jboss:jakarta:2.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
               xmlns:r="urn:resource-adapter-binding:2.0" version="4.0" impl-version="2.0">
  <enterprise-beans>
    <message-driven>
      <ejb-name>ClaimBean</ejb-name>
      <activation-config>
        <activation-config-property>
          <activation-config-property-name>listenerPort</activation-config-property-name>
          <activation-config-property-value>ClaimsPort</activation-config-property-value>
        </activation-config-property>
        <activation-config-property>
          <activation-config-property-name>queueName</activation-config-property-name>
          <activation-config-property-value>CLAIMS.IN</activation-config-property-value>
        </activation-config-property>
        <activation-config-property>
          <activation-config-property-name>listenerPortJndi</activation-config-property-name>
          <activation-config-property-value>java:/lp/ClaimsPort</activation-config-property-value>
        </activation-config-property>
      </activation-config>
    </message-driven>
  </enterprise-beans>
  <assembly-descriptor>
    <r:resource-adapter-binding>
      <ejb-name>ClaimBean</ejb-name>
      <r:resource-adapter-name>backstop.rar</r:resource-adapter-name>
    </r:resource-adapter-binding>
  </assembly-descriptor>
</jboss:ejb-jar>

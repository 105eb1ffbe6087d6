<security:Security xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI"
    xmlns:security="http://www.ibm.com/websphere/appserver/schemas/5.0/security.xmi">
  <authDataEntries alias="node1/orders" userId="orders" password="{xor}not-read"/>
  <authDataEntries alias="node1/returns" userId="returns" password="{xor}not-read"/>
  <authDataEntries alias="database" userId="orders" password="{xor}not-read"/>
  <repertoire xmi:id="SSLConfig_1" alias="MQ">
    <setting enabledCiphers="TLS_AES_128_GCM_SHA256" keyStore="KeyStore_1" trustStore="KeyStore_2"
        clientKeyAlias="orders"/>
  </repertoire>
  <repertoire xmi:id="SSLConfig_2" alias="CellDefaultSSLSettings">
    <setting securityLevel="HIGH" enabledCiphers="" keyStore="KeyStore_1" trustStore="KeyStore_2"/>
  </repertoire>
  <keyStores xmi:id="KeyStore_1" name="Keys" location="${CONFIG_ROOT}/orders.p12" type="PKCS12"/>
  <keyStores xmi:id="KeyStore_2" name="Trust" location="${CONFIG_ROOT}/trust.p12" type="PKCS12"/>
  <sslConfigGroups direction="outbound" sslConfig="SSLConfig_2"/>
</security:Security>

<domain>
  <!-- <resources> -->
  <resources>
    <resource-adapter-config resource-adapter-name="backstop">
      <property description="not name='channel'"
          value="QM1" name='queueManager'/>
      <property description="Set by payara.sh" name="password" value="${ALIAS=backstop_mq_password}"></property>
      <property name="profile" description="Set by payara.sh" value="production"></property>
      <property name="connectionNameList" description="Set by payara.sh" value="localhost(1414)"></property>
      <property name="channel" description="Set by payara.sh" value="ORDERS.SVRCONN"></property>
      <property name="userName" description="Set by payara.sh" value="orders"></property>
      <property name="sslCipherSuite" description="Set by payara.sh" value="TLS_AES_128_GCM_SHA256"></property>
      <property name="sslPeerName" description="Set by payara.sh" value="CN=QM1"></property>
      <property name="sslKeyStore" description="Set by payara.sh" value="/tmp/shop/orders.p12"></property>
      <property name="sslKeyStorePassword" description="Set by payara.sh" value="${ALIAS=backstop_mq_store_password}"></property>
      <property name="sslTrustStore" description="Set by payara.sh" value="/tmp/shop/trust.p12"></property>
      <property name="sslTrustStorePassword" description="Set by payara.sh" value="${ALIAS=backstop_mq_store_password}"></property>
    </resource-adapter-config>
  <jdbc-connection-pool name='shop' datasource-classname='io.github.backstop.postgresql.BackstopXADataSource'><property description="Set by payara.sh" name='serverName' value="localhost"/><property description="Set by payara.sh" name='portNumber' value="5432"/><property description="Set by payara.sh" name='databaseName' value="shop"/><property description="Set by payara.sh" name='user' value="shop"/><property description="Set by payara.sh" name='password' value="${ALIAS=backstop_db_password}"/><property name='socketTimeout' value='60'/></jdbc-connection-pool></resources>
  <servers><server config-ref="server-config" name="server">  <system-property name="backstop.health.down" description="Set by payara.sh" value="ADAPTER_STOPPED"></system-property>
      <system-property name="backstop.webhook.afterSeconds" description="Set by payara.sh" value="45"></system-property>
      <system-property name="backstop.webhook.urlFile" description="Set by payara.sh" value="${com.sun.aas.instanceRoot}/config/backstop.webhook.url"></system-property>
    </server></servers>
</domain>

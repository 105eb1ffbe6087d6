<!-- What the commands in payara.sh of 0.9.0 store, written down by hand. The server read settings.sh at each start. -->
<domain>
  <resources>
    <resource-adapter-config resource-adapter-name="backstop">
      <property name="profile" value="production"/>
      <property name="connectionNameList" value="${ENV=MQ_ADDRESSES}"/>
      <property name="queueManager" value="${ENV=MQ_QUEUE_MANAGER}"/>
      <property name="channel" value="${ENV=MQ_CHANNEL}"/>
      <property name="userName" value="${ENV=MQ_USER}"/>
      <property name="password" value="${ENV=MQ_PASSWORD}"/>
      <property name="sslCipherSuite" value="${ENV=MQ_CIPHER}"/>
      <property name="sslPeerName" value="${ENV=MQ_PEER_NAME}"/>
      <property name="sslKeyStore" value="${ENV=MQ_KEY_STORE}"/>
      <property name="sslKeyStorePassword" value="${ENV=MQ_STORE_PASSWORD}"/>
      <property name="sslTrustStore" value="${ENV=MQ_TRUST_STORE}"/>
      <property name="sslTrustStorePassword" value="${ENV=MQ_STORE_PASSWORD}"/>
    </resource-adapter-config>
    <jdbc-connection-pool name="shop" datasource-classname="io.github.backstop.postgresql.BackstopXADataSource">
      <property name="serverName" value="${ENV=DB_HOST}"/>
      <property name="portNumber" value="${ENV=DB_PORT}"/>
      <property name="databaseName" value="${ENV=DB_NAME}"/>
      <property name="user" value="${ENV=DB_USER}"/>
      <property name="password" value="${ENV=DB_PASSWORD}"/>
      <property name="socketTimeout" value="60"/>
    </jdbc-connection-pool>
  </resources>
</domain>

<!-- SPDX-License-Identifier: Apache-2.0 -->
<server>
  <featureManager>
    <feature>mdb-4.0</feature>
    <feature>connectors-2.1</feature>
    <feature>messaging-3.1</feature>
    <feature>jdbc-4.3</feature>
  </featureManager>
  <!-- Without this, Liberty recovers after a crash only when the next transaction begins. -->
  <transaction recoverOnStartup="true" heuristicRetryInterval="5s"/>

  <resourceAdapter id="backstop" location="/opt/orders/backstop.rar"/>
  <jmsQueueConnectionFactory jndiName="jms/OrdersQCF">
    <properties.backstop hostName="localhost" port="1414" queueManager="QM1" channel="ORDERS.SVRCONN"
                         userName="orders" password="mq-secret"
                         sslCipherSuite="TLS_AES_128_GCM_SHA256" sslPeerName="CN=QM1"
                         sslKeyStore="/opt/orders/orders.p12" sslKeyStorePassword="store-secret"
                         sslTrustStore="/opt/orders/trust.p12" sslTrustStorePassword="store-secret"/>
  </jmsQueueConnectionFactory>
  <jmsQueue jndiName="jms/Orders">
    <properties.backstop baseQueueName="ORDERS.IN"/>
  </jmsQueue>
  <jmsQueue jndiName="jms/OrderReplies">
    <properties.backstop baseQueueName="ORDERS.REPLY" targetClient="MQ" CCSID="500"/>
  </jmsQueue>

  <adminObject jndiName="lp/OrderPort">
    <properties.backstop listenerPort="OrderPort" maximumRetries="3"
                         connectionFactoryLookup="jms/OrdersQCF" destinationLookup="jms/Orders"/>
  </adminObject>
  <jmsActivationSpec id="eis/Orders">
    <properties.backstop listenerPortJndi="lp/OrderPort"/>
  </jmsActivationSpec>

  <dataSource jndiName="jdbc/Orders" type="javax.sql.XADataSource">
    <jdbcDriver javax.sql.XADataSource="org.h2.jdbcx.JdbcDataSource">
      <library>
        <file name="/opt/orders/h2.jar"/>
      </library>
    </jdbcDriver>
    <properties URL="jdbc:h2:tcp://localhost:9092/./orders" user="orders" password="db-secret"/>
  </dataSource>

  <application type="ejb" location="/opt/orders/order-service.jar"/>
</server>

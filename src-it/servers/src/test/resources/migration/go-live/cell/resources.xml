<xmi:XMI xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI"
    xmlns:resources.jms="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jms.xmi"
    xmlns:resources.jdbc="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jdbc.xmi">
  <resources.jms:JMSProvider xmi:id="builtin_mqprovider" name="WebSphere MQ JMS Provider">
    <factories xmi:type="resources.jms.mqseries:MQConnectionFactory" jndiName="jms/cf" XAEnabled="true"
        queueManager="QM1" host="127.0.0.1" port="${MQ_PORT}" channel="ORDERS.SVRCONN" transportType="CLIENT"
        sslType="SPECIFIC" sslConfiguration="MQ" authDataAlias="node1/orders"/>
    <factories xmi:type="resources.jms.mqseries:MQTopicConnectionFactory" jndiName="jms/tcf" XAEnabled="true"
        queueManager="QM1" host="127.0.0.1" port="${MQ_PORT}" channel="ORDERS.SVRCONN" transportType="CLIENT"
        sslType="SPECIFIC" sslConfiguration="MQ" sslPeerName="CN=QM1" authDataAlias="node1/orders"/>
    <factories xmi:type="resources.jms.mqseries:MQQueue" jndiName="jms/orders" baseQueueName="SHOP.ORDERS"/>
    <factories xmi:type="resources.jms.mqseries:MQQueue" jndiName="jms/replies" baseQueueName="SHOP.REPLIES"/>
    <factories xmi:type="resources.jms.mqseries:MQQueue" jndiName="jms/payments" baseQueueName="SHOP.PAYMENTS"/>
    <factories xmi:type="resources.jms.mqseries:MQTopic" jndiName="jms/prices" baseTopicName="prices"/>
  </resources.jms:JMSProvider>
  <resources.jdbc:JDBCProvider name="PostgreSQL" implementationClassName="org.postgresql.xa.PGXADataSource" xa="true">
    <classpath>${DRIVER_PATH}/postgresql.jar</classpath>
    <factories xmi:type="resources.jdbc:DataSource" jndiName="jdbc/shop" authDataAlias="node1/clerk">
      <propertySet>
        <resourceProperties name="serverName" value="127.0.0.1"/>
        <resourceProperties name="portNumber" value="${DATABASE_PORT}"/>
        <resourceProperties name="databaseName" value="postgres"/>
      </propertySet>
    </factories>
  </resources.jdbc:JDBCProvider>
</xmi:XMI>

<?xml version="1.0" encoding="UTF-8"?>
<xmi:XMI xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI" xmlns:resources="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.xmi" xmlns:resources.jms="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jms.xmi" xmlns:resources.jms.mqseries="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jms.mqseries.xmi">
  <resources.jms:JMSProvider xmi:id="builtin_mqprovider" name="WebSphere MQ JMS Provider" description="WebSphere MQ JMS Provider" externalInitialContextFactory="" externalProviderURL="" supportsASF="true">
    <classpath>${MQJMS_LIB_ROOT}</classpath>
    <factories xmi:type="resources.jms.mqseries:MQQueueConnectionFactory" xmi:id="MQQueueConnectionFactory_1" name="OrdersQCF" jndiName="jms/OrdersQCF" XAEnabled="true" queueManager="QM1" host="${MQ_HOST}" port="1415" channel="ORDERS.SVRCONN" transportType="CLIENT" CCSID="819" clientID="" authDataAlias="node1/mquser" msgRetention="true">
      <propertySet xmi:id="J2EEResourcePropertySet_1"/>
      <connectionPool xmi:id="ConnectionPool_1" connectionTimeout="180" maxConnections="1" minConnections="1" reapTime="180" unusedTimeout="1800" agedTimeout="0" purgePolicy="EntirePool"/>
      <sessionPool xmi:id="ConnectionPool_2" connectionTimeout="180" maxConnections="10" minConnections="1"/>
    </factories>
    <factories xmi:type="resources.jms.mqseries:MQTopicConnectionFactory" xmi:id="MQTopicConnectionFactory_1" name="PricesTCF" jndiName="jms/PricesTCF" queueManager="QM1" host="" port="0" channel="" transportType="BINDINGS"/>
    <factories xmi:type="resources.jms.mqseries:MQQueue" xmi:id="MQQueue_1" name="Orders" jndiName="jms/Orders" persistence="APPLICATION_DEFINED" priority="APPLICATION_DEFINED" expiry="APPLICATION_DEFINED" baseQueueName="ORDERS" baseQueueManagerName="QM1" targetClient="JMS" CCSID="0"/>
    <factories xmi:type="resources.jms.mqseries:MQQueue" xmi:id="MQQueue_2" name="Audit" jndiName="jms/Audit" baseQueueName="AUDIT.${NO_SUCH_VARIABLE}" baseQueueManagerName="" targetClient="MQ"/>
    <factories xmi:type="resources.jms.mqseries:MQTopic" xmi:id="MQTopic_1" name="Prices" jndiName="jms/Prices" baseTopicName="prices/#" brokerDurSubQueue="SYSTEM.JMS.D.SUBSCRIBER.QUEUE" brokerCCDurSubQueue="SYSTEM.JMS.D.CC.SUBSCRIBER.QUEUE"/>
  </resources.jms:JMSProvider>
  <resources:J2EEResourceProvider xmi:id="other" name="Not JMS"><factories xmi:type="resources.jdbc:DataSource" xmlns:resources.jdbc="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jdbc.xmi" name="DS" jndiName="jdbc/DS"/></resources:J2EEResourceProvider>
</xmi:XMI>

<?xml version="1.0" encoding="UTF-8"?>
<xmi:XMI xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI" xmlns:resources.jms="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jms.xmi" xmlns:resources.jms.mqseries="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jms.mqseries.xmi">
  <resources.jms:JMSProvider xmi:id="builtin_mqprovider" name="WebSphere MQ messaging provider">
    <factories xmi:type="resources.jms.mqseries:MQQueueConnectionFactory" xmi:id="MQQueueConnectionFactory_1" name="CF" jndiName="jms/CF" queueManager="QMC" host="cluster.example.com" port="1414" channel="APP" transportType="CLIENT" XAEnabled="false">
      <connectionPool xmi:id="ConnectionPool_1" maxConnections="40" minConnections="1"/>
    </factories>
    <factories xmi:type="resources.jms.mqseries:MQQueue" xmi:id="MQQueue_1" name="Invoices" jndiName="jms/Invoices" baseQueueName="INVOICES"/>
  </resources.jms:JMSProvider>
</xmi:XMI>

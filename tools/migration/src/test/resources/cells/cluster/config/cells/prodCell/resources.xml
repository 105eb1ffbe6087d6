<?xml version="1.0" encoding="UTF-8"?>
<xmi:XMI xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI" xmlns:resources.jms="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jms.xmi" xmlns:resources.jms.mqseries="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jms.mqseries.xmi">
  <resources.jms:JMSProvider xmi:id="builtin_mqprovider" name="WebSphere MQ messaging provider">
    <factories xmi:type="resources.jms.mqseries:MQQueueConnectionFactory" xmi:id="MQQueueConnectionFactory_9" name="CF" jndiName="jms/CF" queueManager="QMCELL" host="cell.example.com" port="1414" channel="APP" transportType="CLIENT"/>
  </resources.jms:JMSProvider>
  <resources.jms:JMSProvider xmi:id="JMSProvider_5" name="TIBCO" supportsASF="true">
    <factories xmi:type="resources.jms:GenericJMSConnectionFactory" xmi:id="GenericJMSConnectionFactory_1" name="Ems" jndiName="jms/EmsCF" externalJNDIName="XAQueueConnectionFactory"/>
    <factories xmi:type="resources.jms:GenericJMSDestination" xmi:id="GenericJMSDestination_1" name="EmsQ" jndiName="jms/EmsQ" externalJNDIName="ems.q"/>
  </resources.jms:JMSProvider>
</xmi:XMI>

<?xml version="1.0" encoding="UTF-8"?>
<xmi:XMI xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI" xmlns:resources.jms="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jms.xmi" xmlns:resources.jms.internalmessaging="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jms.internalmessaging.xmi">
  <resources.jms:JMSProvider xmi:id="builtin_internalprovider" name="WebSphere JMS Provider" description="Internal JMS provider" externalInitialContextFactory="" externalProviderURL="">
    <factories xmi:type="resources.jms.internalmessaging:WASQueueConnectionFactory" xmi:id="WASQueueConnectionFactory_1" name="QCF" jndiName="jms/QCF" description="" node="v5node" XAEnabled="true" authDataAlias="v5node/jms">
      <connectionPool xmi:id="ConnectionPool_1" maxConnections="10" minConnections="1"/>
    </factories>
    <factories xmi:type="resources.jms.internalmessaging:WASQueue" xmi:id="WASQueue_1" name="OrderQueue" jndiName="jms/OrderQueue" persistence="APPLICATION_DEFINED"/>
  </resources.jms:JMSProvider>
</xmi:XMI>

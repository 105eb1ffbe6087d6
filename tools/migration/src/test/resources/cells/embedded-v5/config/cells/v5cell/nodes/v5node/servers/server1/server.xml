<?xml version="1.0" encoding="UTF-8"?>
<process:Server xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI" xmlns:applicationserver="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.xmi" xmlns:applicationserver.ejbcontainer="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.ejbcontainer.xmi" xmlns:applicationserver.ejbcontainer.messagelistener="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.ejbcontainer.messagelistener.xmi" xmlns:process="http://www.ibm.com/websphere/appserver/schemas/5.0/process.xmi" xmi:id="Server_1" name="server1">
  <components xmi:type="messagingserver:JMSServer" xmlns:messagingserver="http://www.ibm.com/websphere/appserver/schemas/5.0/messagingserver.xmi" xmi:id="JMSServer_1" name="Internal JMS Server" description="Internal WebSphere JMS Server" numThreads="1">
    <stateManagement xmi:id="StateManageable_1" initialState="START"/>
    <queueNames>OrderQueue</queueNames>
    <securityPort xmi:id="EndPoint_1" host="localhost" port="5557"/>
  </components>
  <components xmi:type="applicationserver:ApplicationServer" xmi:id="ApplicationServer_1" name="server1">
    <components xmi:type="applicationserver.ejbcontainer:EJBContainer" xmi:id="EJBContainer_1">
      <services xmi:type="applicationserver.ejbcontainer.messagelistener:MessageListenerService" xmi:id="MessageListenerService_1">
        <listenerPorts xmi:id="ListenerPort_1" name="LegacyPort" description="" connectionFactoryJNDIName="jms/QCF" destinationJNDIName="jms/OrderQueue" maxSessions="1" maxRetries="6" maxMessages="1">
          <stateManagement xmi:id="StateManageable_2" initialState="START"/>
        </listenerPorts>
        <listenerPorts xmi:id="ListenerPort_2" name="Legacy Port" description="" connectionFactoryJNDIName="jms/QCF" destinationJNDIName="jms/OrderQueue"/>
        <listenerPorts xmi:id="ListenerPort_3" name="Legacy_Port" description="" connectionFactoryJNDIName="jms/QCF" destinationJNDIName="jms/OrderQueue"/>
        <threadPool xmi:id="ThreadPool_1" minimumSize="10" maximumSize="50" inactivityTimeout="3500" isGrowable="false"/>
      </services>
    </components>
  </components>
</process:Server>

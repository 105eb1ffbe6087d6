<?xml version="1.0" encoding="UTF-8"?>
<process:Server xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI" xmlns:applicationserver="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.xmi" xmlns:applicationserver.ejbcontainer="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.ejbcontainer.xmi" xmlns:applicationserver.ejbcontainer.messagelistener="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.ejbcontainer.messagelistener.xmi" xmlns:process="http://www.ibm.com/websphere/appserver/schemas/5.0/process.xmi" xmi:id="Server_1" name="m2" clusterName="orders">
  <components xmi:type="applicationserver:ApplicationServer" xmi:id="ApplicationServer_1">
    <components xmi:type="applicationserver.ejbcontainer:EJBContainer" xmi:id="EJBContainer_1">
      <services xmi:type="applicationserver.ejbcontainer.messagelistener:MessageListenerService" xmi:id="MessageListenerService_1" enable="true">
        <properties xmi:id="Property_1" name="NON.ASF.RECEIVE.TIMEOUT" value="30000"/>
        <properties xmi:id="Property_2" name="RECOVERY.RETRY.INTERVAL" value="5"/>
        <properties xmi:id="Property_3" name="ENABLE.ZOS.LP.RECOVERY" value="true"/>
        <listenerPorts xmi:id="ListenerPort_1" name="InvoiceLP" connectionFactoryJNDIName="jms/CF" destinationJNDIName="jms/Invoices" maxSessions="1" maxRetries="10" maxMessages="1">
          <stateManagement xmi:id="StateManageable_1" initialState="START"/>
        </listenerPorts>
        <listenerPorts xmi:id="ListenerPort_2" name="EmsLP" connectionFactoryJNDIName="jms/EmsCF" destinationJNDIName="jms/EmsQ" maxSessions="1" maxRetries="0" maxMessages="1"/>
      </services>
    </components>
  </components>
</process:Server>

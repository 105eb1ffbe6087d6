<?xml version="1.0" encoding="UTF-8"?>
<process:Server xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI" xmlns:applicationserver="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.xmi" xmlns:applicationserver.ejbcontainer="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.ejbcontainer.xmi" xmlns:applicationserver.ejbcontainer.messagelistener="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.ejbcontainer.messagelistener.xmi" xmlns:process="http://www.ibm.com/websphere/appserver/schemas/5.0/process.xmi" xmi:id="Server_1" name="s1">
  <components xmi:type="applicationserver:ApplicationServer" xmi:id="ApplicationServer_1">
    <components xmi:type="applicationserver.ejbcontainer:EJBContainer" xmi:id="EJBContainer_1">
      <services xmi:type="applicationserver.ejbcontainer.messagelistener:MessageListenerService" xmi:id="MessageListenerService_1" enable="true">
        <properties xmi:id="Property_1" name="NON.ASF.RECEIVE.TIMEOUT" value="5000" required="false"/>
        <listenerPorts xmi:id="ListenerPort_1" name="NewsLP" connectionFactoryJNDIName="jms/NewsTCF" destinationJNDIName="jms/News" maxSessions="1" maxRetries="2" maxMessages="1"/>
        <listenerPorts xmi:id="ListenerPort_2" name="RatesLP" connectionFactoryJNDIName="jms/RatesTCF" destinationJNDIName="jms/Rates" maxSessions="4"/>
        <listenerPorts xmi:id="ListenerPort_3" name="OldLP" connectionFactoryJNDIName="jms/OldTCF" destinationJNDIName="jms/Old"/>
      </services>
    </components>
  </components>
</process:Server>

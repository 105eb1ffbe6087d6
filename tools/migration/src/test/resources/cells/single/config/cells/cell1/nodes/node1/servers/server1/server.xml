<?xml version="1.0" encoding="UTF-8"?>
<process:Server xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:applicationserver="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.xmi" xmlns:applicationserver.ejbcontainer="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.ejbcontainer.xmi" xmlns:applicationserver.ejbcontainer.messagelistener="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.ejbcontainer.messagelistener.xmi" xmlns:applicationserver.webcontainer="http://www.ibm.com/websphere/appserver/schemas/5.0/applicationserver.webcontainer.xmi" xmlns:process="http://www.ibm.com/websphere/appserver/schemas/5.0/process.xmi" xmi:id="Server_1183122129640" name="server1">
  <stateManagement xmi:id="StateManageable_1183122129640" initialState="START"/>
  <services xmi:type="pmiservice:PMIService" xmlns:pmiservice="http://www.ibm.com/websphere/appserver/schemas/5.0/pmiservice.xmi" xmi:id="PMIService_1183122129640" enable="true" initialSpecLevel=""/>
  <components xmi:type="namingserver:NameServer" xmlns:namingserver="http://www.ibm.com/websphere/appserver/schemas/5.0/namingserver.xmi" xmi:id="NameServer_1183122129640">
    <stateManagement xmi:id="StateManageable_1183122129641" initialState="START"/>
  </components>
  <components xmi:type="applicationserver:ApplicationServer" xmi:id="ApplicationServer_1183122129640" applicationClassLoaderPolicy="MULTIPLE">
    <stateManagement xmi:id="StateManageable_1183122129642" initialState="START"/>
    <components xmi:type="applicationserver.webcontainer:WebContainer" xmi:id="WebContainer_1183122129640" enableServletCaching="false"/>
    <components xmi:type="applicationserver.ejbcontainer:EJBContainer" xmi:id="EJBContainer_1183122129640" passivationDirectory="${USER_INSTALL_ROOT}/temp" inactivePoolCleanupInterval="30000">
      <services xmi:type="applicationserver.ejbcontainer.messagelistener:MessageListenerService" xmi:id="MessageListenerService_1183122129640" enable="true" maxMDBListenerRetries="7" mdbListenerRecoveryInterval="30" mqJMSPoolingTimeout="300000" mqJMSPoolingThreshold="10">
        <properties xmi:id="Property_1183122129640" name="SERVER.SESSION.POOL.UNUSED.TIMEOUT" value="600" required="false"/>
        <properties xmi:id="Property_1183122129641" name="MAX.RECOVERY.RETRIES" value="9" required="false"/>
        <threadPool xmi:id="ThreadPool_1183122129640" minimumSize="10" maximumSize="50" inactivityTimeout="3500" isGrowable="false" name="Message.Listener.Pool"/>
        <listenerPorts xmi:id="ListenerPort_1183122129640" name="OrdersLP" description="Orders: new=yes" connectionFactoryJNDIName="jms/OrdersQCF" destinationJNDIName="jms/Orders" maxSessions="3" maxRetries="5" maxMessages="1">
          <stateManagement xmi:id="StateManageable_1183122129643" initialState="START"/>
        </listenerPorts>
        <listenerPorts xmi:id="ListenerPort_1183122129641" name="Audit LP" connectionFactoryJNDIName="jms/OrdersQCF" destinationJNDIName="jms/Audit">
          <stateManagement xmi:id="StateManageable_1183122129644" initialState="STOP"/>
        </listenerPorts>
        <listenerPorts xmi:id="ListenerPort_1183122129642" name="PricesLP" connectionFactoryJNDIName="jms/PricesTCF" destinationJNDIName="jms/Prices" maxSessions="many" maxMessages="10"/>
      </services>
    </components>
  </components>
</process:Server>

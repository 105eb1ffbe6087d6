<process:Server xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI"
    xmlns:process="http://www.ibm.com/websphere/appserver/schemas/5.0/process.xmi" name="server1">
  <components xmi:type="applicationserver:ApplicationServer">
    <components xmi:type="applicationserver.ejbcontainer:EJBContainer">
      <services xmi:type="applicationserver.ejbcontainer.messagelistener:MessageListenerService">
        <listenerPorts name="OrderPort" connectionFactoryJNDIName="jms/cf" destinationJNDIName="jms/orders"
            maxSessions="5" maxRetries="5"/>
        <listenerPorts name="PaymentPort" connectionFactoryJNDIName="jms/cf" destinationJNDIName="jms/payments"
            maxSessions="1" maxRetries="5"/>
        <listenerPorts name="PricePort" connectionFactoryJNDIName="jms/tcf" destinationJNDIName="jms/prices"
            maxSessions="1" maxRetries="5"/>
      </services>
    </components>
  </components>
</process:Server>

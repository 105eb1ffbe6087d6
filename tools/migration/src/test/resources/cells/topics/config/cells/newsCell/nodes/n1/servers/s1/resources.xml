<?xml version="1.0" encoding="UTF-8"?>
<xmi:XMI xmi:version="2.0" xmlns:xmi="http://www.omg.org/XMI" xmlns:resources.jms="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jms.xmi" xmlns:resources.jms.mqseries="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jms.mqseries.xmi" xmlns:resources.jms.internalmessaging="http://www.ibm.com/websphere/appserver/schemas/5.0/resources.jms.internalmessaging.xmi">
  <resources.jms:JMSProvider xmi:id="builtin_mqprovider" name="WebSphere MQ JMS Provider">
    <factories xmi:type="resources.jms.mqseries:MQTopicConnectionFactory" xmi:id="MQTopicConnectionFactory_1" name="NewsTCF" jndiName="jms/NewsTCF" queueManager="QM1" host="mq1.example.com" port="1414" channel="NEWS.SVRCONN" transportType="CLIENT" clientID="news.client" cloneSupport="DISABLED" brokerVersion="ADVANCED"/>
    <factories xmi:type="resources.jms.mqseries:MQTopicConnectionFactory" xmi:id="MQTopicConnectionFactory_2" name="RatesTCF" jndiName="jms/RatesTCF" queueManager="QM1" host="mq1.example.com" port="1414" channel="NEWS.SVRCONN" transportType="CLIENT"/>
    <factories xmi:type="resources.jms.mqseries:MQTopic" xmi:id="MQTopic_1" name="News" jndiName="jms/News" persistence="APPLICATION_DEFINED" baseTopicName="news/sport" brokerDurSubQueue="SYSTEM.JMS.D.SUBSCRIBER.QUEUE" brokerCCDurSubQueue="SYSTEM.JMS.D.CC.SUBSCRIBER.QUEUE"/>
    <factories xmi:type="resources.jms.mqseries:MQTopic" xmi:id="MQTopic_2" name="Rates" jndiName="jms/Rates" baseTopicName="rates/*" wildcardFormat="characterWildcards"/>
  </resources.jms:JMSProvider>
  <resources.jms:JMSProvider xmi:id="builtin_jmsprovider" name="WebSphere JMS Provider">
    <factories xmi:type="resources.jms.internalmessaging:WASTopicConnectionFactory" xmi:id="WASTopicConnectionFactory_1" name="OldTCF" jndiName="jms/OldTCF" node="n1" port="DIRECT"/>
    <factories xmi:type="resources.jms.internalmessaging:WASTopic" xmi:id="WASTopic_1" name="OldTopic" jndiName="jms/Old" topic="Old"/>
  </resources.jms:JMSProvider>
</xmi:XMI>

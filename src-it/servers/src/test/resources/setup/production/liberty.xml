<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- A port with the production profile. It reads the variables in server.env. -->
<server>
  <featureManager>
    <feature>enterpriseBeansLite-4.0</feature>
    <feature>mdb-4.0</feature>
    <feature>connectors-2.1</feature>
    <feature>messaging-3.1</feature>
    <feature>servlet-6.0</feature>
    <feature>restfulWS-3.1</feature>
    <feature>cdi-4.0</feature>
    <feature>jsonp-2.1</feature>
    <feature>appSecurity-5.0</feature>
  </featureManager>
  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="9080" httpsPort="-1"/>
  <!-- For an identity provider or a webhook on https: trust what the JVM trusts. -->
  <ssl id="defaultSSLConfig" trustDefaultCerts="true"/>
  <basicRegistry>
    <user name="operator" password="${OPERATOR_PASSWORD}"/>
    <group name="backstop-operator"><member name="operator"/></group>
  </basicRegistry>
  <!-- An unset variable would be taken literally, as a password that everyone knows. An empty one is refused. -->
  <variable name="OPERATOR_PASSWORD" defaultValue=""/>
  <!-- Keep this above the sum of all ports' sessions. -->
  <executor coreThreads="20"/>
  <!-- Without recoverOnStartup, Liberty recovers after a crash only when the next transaction begins. -->
  <transaction totalTranLifetimeTimeout="120s" recoverOnStartup="true" heuristicRetryInterval="5s"/>

  <resourceAdapter id="backstop" location="${BACKSTOP_HOME}/deploy/backstop.rar">
    <properties.backstop profile="production"
                         connectionNameList="${MQ_ADDRESSES}" queueManager="${MQ_QUEUE_MANAGER}" channel="${MQ_CHANNEL}"
                         userName="${MQ_USER}" password="${MQ_PASSWORD}"
                         sslCipherSuite="${MQ_CIPHER}" sslPeerName="${MQ_PEER_NAME}"
                         sslKeyStore="${MQ_KEY_STORE}" sslKeyStorePassword="${MQ_STORE_PASSWORD}"
                         sslTrustStore="${MQ_TRUST_STORE}" sslTrustStorePassword="${MQ_STORE_PASSWORD}"/>
  </resourceAdapter>
  <jmsConnectionFactory id="backstopFactory" jndiName="jms/backstop">
    <properties.backstop/>
  </jmsConnectionFactory>
  <jmsQueue jndiName="jms/orders">
    <properties.backstop baseQueueName="ORDERS"/>
  </jmsQueue>
  <variable name="MQ_KEEP_ORDER" defaultValue=""/>
  <adminObject jndiName="lp/orders">
    <properties.backstop listenerPort="LP.ORDERS" destinationLookup="jms/orders" maximumSessions="1"
                         keepOrder="${MQ_KEEP_ORDER}"/>
  </adminObject>
  <application type="ear" location="${BACKSTOP_HOME}/deploy/backstop-no-rar.ear"/>

  <!-- Your application. The id is application/bean, or application/module/bean in an EAR. -->
  <jmsActivationSpec id="sample/SampleBean">
    <properties.backstop/>
  </jmsActivationSpec>
  <application type="ejb" location="${BACKSTOP_HOME}/deploy/sample.jar"/>
</server>

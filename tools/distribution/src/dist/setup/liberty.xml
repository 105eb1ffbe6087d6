<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- A first port. docs/guide/first-port.md has the commands that install this file. -->
<server>
  <featureManager>
    <!-- With enterpriseBeans-4.0 instead and no key store, applications start 10 seconds late (CWWKS9582E). -->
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
  <!-- Without this, Liberty recovers after a crash only when the next transaction begins. -->
  <transaction recoverOnStartup="true" heuristicRetryInterval="5s"/>

  <resourceAdapter id="backstop" location="${BACKSTOP_HOME}/deploy/backstop.rar">
    <properties.backstop hostName="localhost" port="1414" queueManager="QM1"/>
  </resourceAdapter>
  <jmsQueue jndiName="jms/orders">
    <properties.backstop baseQueueName="ORDERS"/>
  </jmsQueue>
  <adminObject jndiName="lp/orders">
    <properties.backstop listenerPort="LP.ORDERS" destinationLookup="jms/orders" maximumRetries="3"/>
  </adminObject>
  <jmsActivationSpec id="sample/SampleBean">
    <properties.backstop/>
  </jmsActivationSpec>

  <application type="ear" location="${BACKSTOP_HOME}/deploy/backstop-no-rar.ear"/>
  <application type="ejb" location="${BACKSTOP_HOME}/deploy/sample.jar"/>
</server>

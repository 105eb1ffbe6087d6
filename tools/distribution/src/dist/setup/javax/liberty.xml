<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- A first port with Java EE 8 features, on Java 17 or later.
     Use it in place of setup/liberty.xml in docs/guide/first-port.md. -->
<server>
  <featureManager>
    <feature>ejbLite-3.2</feature>
    <feature>mdb-3.2</feature>
    <feature>jca-1.7</feature>
    <feature>jms-2.0</feature>
    <feature>servlet-4.0</feature>
    <feature>jaxrs-2.1</feature>
    <feature>cdi-2.0</feature>
    <feature>jsonp-1.1</feature>
    <feature>appSecurity-3.0</feature>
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

  <resourceAdapter id="backstop" location="${BACKSTOP_HOME}/deploy/javax/backstop-javax.rar">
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

  <application type="ear" location="${BACKSTOP_HOME}/deploy/javax/backstop-javax-no-rar.ear"/>
  <application type="ejb" location="${BACKSTOP_HOME}/deploy/javax/sample.jar"/>
</server>

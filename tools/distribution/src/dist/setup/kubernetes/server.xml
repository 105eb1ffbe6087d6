<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- One replica of the order example. backstop.yaml sets the variables; see docs/reference/kubernetes.md. -->
<server>
  <featureManager>
    <feature>enterpriseBeansLite-4.0</feature>
    <feature>mdb-4.0</feature>
    <feature>connectors-2.1</feature>
    <feature>messaging-3.1</feature>
    <feature>jdbc-4.3</feature>
    <feature>servlet-6.0</feature>
    <feature>restfulWS-3.1</feature>
    <feature>cdi-4.0</feature>
    <feature>jsonp-2.1</feature>
    <feature>appSecurity-5.0</feature>
  </featureManager>
  <variable name="HTTP_HOST" defaultValue="127.0.0.1"/>
  <variable name="HTTP_PORT" defaultValue="9080"/>
  <httpEndpoint id="defaultHttpEndpoint" host="${HTTP_HOST}" httpPort="${HTTP_PORT}" httpsPort="-1"/>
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
@@ port.yaml liberty-server.xml ~ <transaction\b

  <resourceAdapter id="backstop" location="${server.config.dir}/backstop.rar">
@@ port.yaml liberty-server.xml ~ profile="production" ~ \{env\. ~ {
  </resourceAdapter>
  <jmsQueueConnectionFactory id="ordersFactory" jndiName="jms/OrdersQCF">
    <properties.backstop/>
  </jmsQueueConnectionFactory>
  <jmsQueue jndiName="jms/Orders">
    <properties.backstop baseQueueName="ORDERS.IN"/>
  </jmsQueue>
  <jmsQueue jndiName="jms/OrderReplies">
    <properties.backstop baseQueueName="ORDERS.REPLY" targetClient="MQ" CCSID="500"/>
  </jmsQueue>
  <adminObject jndiName="lp/OrderPort">
    <properties.backstop listenerPort="OrderPort" destinationLookup="jms/Orders" maximumSessions="4"/>
  </adminObject>
  <jmsActivationSpec id="eis/Orders">
    <properties.backstop listenerPortJndi="lp/OrderPort"/>
  </jmsActivationSpec>

@@ kubernetes.yaml liberty-server.xml ~ dataSource|jdbcDriver|library|<file |<properties  ~ drivers/driver ~ jdbc/postgresql ~ drivers/ ~ jdbc/ ~ \{env\. ~ {

  <application type="ear" location="backstop-no-rar.ear"/>
  <application type="ejb" location="order-service.jar"/>
</server>

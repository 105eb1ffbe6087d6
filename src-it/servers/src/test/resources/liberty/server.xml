<!-- SPDX-License-Identifier: Apache-2.0 -->
<server>
  <featureManager>
    <feature>mdb-4.0</feature>
    <feature>connectors-2.1</feature>
    <feature>messaging-3.1</feature>
  </featureManager>
  <transaction recoverOnStartup="true" heuristicRetryInterval="5s"/>

  <resourceAdapter id="backstop" location="${server.config.dir}/backstop.rar">
    <properties.backstop hostName="localhost" port="1414" queueManager="QM1"/>
  </resourceAdapter>
  <adminObject jndiName="lp/orders">
    <properties.backstop maximumRetries="3"/>
  </adminObject>
  <jmsConnectionFactory jndiName="jms/backstop">
    <properties.backstop/>
  </jmsConnectionFactory>

  <jmsActivationSpec id="orders/OrderBean">
    <properties.backstop/>
  </jmsActivationSpec>
  <application type="ejb" location="orders.jar"/>
</server>

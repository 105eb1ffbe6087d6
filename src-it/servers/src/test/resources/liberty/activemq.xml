<!-- SPDX-License-Identifier: Apache-2.0 -->
<server>
  <resourceAdapter id="activemq" location="${server.config.dir}/activemq.rar">
    <properties.activemq serverUrl="tcp://localhost:61616"/>
  </resourceAdapter>
  <jmsConnectionFactory jndiName="jms/activemq">
    <properties.activemq serverUrl="tcp://localhost:61616"/>
  </jmsConnectionFactory>

  <jmsActivationSpec id="activemq-beans/StopsBean">
    <properties.activemq/>
  </jmsActivationSpec>
  <jmsActivationSpec id="activemq-beans/MovesBean">
    <properties.activemq/>
  </jmsActivationSpec>
  <jmsActivationSpec id="activemq-beans/ForwardsBean">
    <properties.activemq/>
  </jmsActivationSpec>
  <application type="ejb" location="activemq-beans.jar"/>
</server>

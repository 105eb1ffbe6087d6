<!-- SPDX-License-Identifier: Apache-2.0 -->
<server>
  <resourceAdapter id="artemis" location="${server.config.dir}/artemis.rar">
    <properties.artemis connectionParameters="host=localhost;port=61617"/>
  </resourceAdapter>
  <connectionFactory jndiName="jms/artemis">
    <properties.artemis connectorClassName="org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory"
        connectionParameters="host=localhost;port=61617"/>
  </connectionFactory>

  <jmsActivationSpec id="artemis-beans/StopsBean">
    <properties.artemis/>
  </jmsActivationSpec>
  <jmsActivationSpec id="artemis-beans/MovesBean">
    <properties.artemis/>
  </jmsActivationSpec>
  <jmsActivationSpec id="artemis-beans/ForwardsBean">
    <properties.artemis/>
  </jmsActivationSpec>
  <application type="ejb" location="artemis-beans.jar"/>
</server>

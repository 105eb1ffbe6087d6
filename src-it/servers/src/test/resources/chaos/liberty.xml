<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Takes the place of the applications in setup/production/liberty.xml. -->
<server>
  <featureManager>
    <feature>jndi-1.0</feature>
  </featureManager>
  <logging consoleLogLevel="INFO" consoleFormat="simple"/>

  <adminObject jndiName="lp/chaos">
    <properties.backstop profile="none" maximumRetries="5" maximumSessions="4" maximumMessages="1"
                         recoveryRetries="1000" recoveryInterval="1"
                         outageDetection="true" outagePause="1" outagePauseLimit="1"/>
  </adminObject>
  <adminObject jndiName="lp/timed">
    <properties.backstop maximumMessages="1" recoveryInterval="1"
                         outagePause="1" outagePauseLimit="1" redeliveryDelay="100" maximumRedeliveryDelay="500"/>
  </adminObject>

  <jmsActivationSpec id="chaos/AsfBooking"><properties.backstop/></jmsActivationSpec>
  <jmsActivationSpec id="chaos/NonAsfBooking"><properties.backstop/></jmsActivationSpec>
  <jmsActivationSpec id="chaos/MarkingBooking"><properties.backstop/></jmsActivationSpec>
  <jmsActivationSpec id="chaos/WaitingBooking"><properties.backstop/></jmsActivationSpec>
  <jmsActivationSpec id="chaos/OrderedBooking"><properties.backstop/></jmsActivationSpec>
  <jmsActivationSpec id="chaos/HaltingBean"><properties.backstop/></jmsActivationSpec>
  <jmsActivationSpec id="chaos/LingeringBean"><properties.backstop/></jmsActivationSpec>
  <application type="ejb" location="chaos.jar"/>
</server>

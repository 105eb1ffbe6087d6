<server>
  <featureManager>
    <feature>mdb-4.0</feature>
    <feature>connectors-2.1</feature>
    <feature>messaging-3.1</feature>
    <feature>jndi-1.0</feature>
    <feature>enterpriseBeansLite-4.0</feature>
  </featureManager>
  <resourceAdapter id="backstop" location="${server.config.dir}/backstop.rar"/>
  <transaction totalTranLifetimeTimeout="120s"/>
  <connectionManager id="jms_ClaimsQCF_pool"/>
  <jmsQueueConnectionFactory id="jms/ClaimsQCF" connectionManagerRef="jms_ClaimsQCF_pool" jndiName="jms/ClaimsQCF">
    <properties.backstop hostName="127.0.0.1" port="23414" channel="CLAIMS.SVRCONN" queueManager="QM1" applicationSessions="WEBSPHERE"/>
  </jmsQueueConnectionFactory>
  <jmsQueue id="jms/ClaimsIn" jndiName="jms/ClaimsIn">
    <properties.backstop baseQueueName="CLAIMS.IN"/>
  </jmsQueue>
  <adminObject id="lp/ClaimsPort" jndiName="lp/ClaimsPort">
    <properties.backstop maximumRetries="2" maximumSessions="1" maximumMessages="1" initialState="STARTED" connectionFactoryLookup="jms/ClaimsQCF" destinationLookup="jms/ClaimsIn"/>
  </adminObject>
  <jmsActivationSpec id="claims/claims-ejb/ClaimBean">
    <properties.backstop listenerPort="ClaimsPort" queueName="CLAIMS.IN" listenerPortJndi="lp/ClaimsPort"/>
  </jmsActivationSpec>
</server>

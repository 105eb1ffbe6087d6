<server>
  <adminObject id="lp/orders" jndiName="lp/orders">
    <properties.backstop description="&lt;&quot;a&quot; &amp; 'b'&gt;" listenerPort="LP.ORDERS"/>
  </adminObject>
  <connectionManager id="pool" maxPoolSize="7"/>
  <jmsConnectionFactory connectionManagerRef="pool" id="jms/backstop" jndiName="jms/backstop">
    <properties.backstop password="${env.MQ_PASSWORD}"/>
  </jmsConnectionFactory>
  <featureManager>
    <feature>mdb-4.0</feature>
  </featureManager>
  <transaction recoverOnStartup="true"/>
  <jndiEntry jndiName="shop/limit" value="&quot;42&quot;"/>
  <jmsTopic id="jms/a" jndiName="jms/a">
    <properties.backstop baseTopicName="a"/>
  </jmsTopic>
  <jmsDestination id="jms/b" jndiName="jms/b">
    <properties.backstop.BackstopMQQueue baseQueueName="B"/>
  </jmsDestination>
  <jmsActivationSpec id="shop/Bean">
    <properties.backstop listenerPortJndi="lp/orders"/>
  </jmsActivationSpec>
  <resourceAdapter id="backstop" location="${server.config.dir}/backstop.rar">
    <properties.backstop profile="production"/>
  </resourceAdapter>
  <enterpriseApplication location="${server.config.dir}/backstop-no-rar.ear"/>
  <application location="shop.ear">
    <classloader classProviderRef="backstop"/>
  </application>
  <dataSource id="shop" jndiName="jdbc/shop" type="javax.sql.XADataSource" validationTimeout="5s">
    <jdbcDriver javax.sql.XADataSource="a.XA">
      <library>
        <file name="${server.config.dir}/drivers/a.jar"/>
      </library>
    </jdbcDriver>
    <connectionManager maxPoolSize="5"/>
    <properties user="shop"/>
  </dataSource>
  <ssl id="defaultSSLConfig" trustDefaultCerts="true"/>
</server>

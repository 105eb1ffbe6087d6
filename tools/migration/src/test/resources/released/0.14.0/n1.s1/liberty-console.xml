<!-- The console. Set OPERATOR_PASSWORD in server.env for its user, operator. -->
<server>
  <featureManager>
    <feature>enterpriseBeansLite-4.0</feature>
    <feature>servlet-6.0</feature>
    <feature>cdi-4.0</feature>
    <feature>restfulWS-3.1</feature>
    <feature>jsonp-2.1</feature>
    <feature>appSecurity-5.0</feature>
  </featureManager>
  <enterpriseApplication location="${server.config.dir}/backstop-no-rar.ear"/>
  <ssl id="defaultSSLConfig" trustDefaultCerts="true"/>
  <basicRegistry>
    <user name="operator" password="${OPERATOR_PASSWORD}"/>
    <group name="backstop-operator">
      <member name="operator"/>
    </group>
  </basicRegistry>
  <variable defaultValue="" name="OPERATOR_PASSWORD"/>
</server>

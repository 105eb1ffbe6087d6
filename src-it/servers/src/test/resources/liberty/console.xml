<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- the console; its timer needs the enterprise beans -->
<server>
  <featureManager>
    <feature>servlet-6.0</feature>
    <feature>restfulWS-3.1</feature>
    <feature>cdi-4.0</feature>
    <feature>jsonp-2.1</feature>
    <feature>pages-3.1</feature>
    <feature>enterpriseBeans-4.0</feature>
    <feature>appSecurity-5.0</feature>
  </featureManager>
  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="9080" httpsPort="-1"/>
  <keyStore id="defaultKeyStore" password="only-for-this-test"/>
  <basicRegistry>
    <user name="alice" password="Grün§12"/>
    <user name="victor" password="Grün§12"/>
    <group name="backstop-viewer"><member name="victor"/></group>
    <group name="backstop-operator"><member name="alice"/></group>
  </basicRegistry>
  <application type="ear" location="backstop-no-rar.ear"/>
</server>

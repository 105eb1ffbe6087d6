<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The least an embedded GlassFish needs for MDBs and a web page: loopback only, no cluster, no TLS,
     no JMS broker, no administration port. -->
<domain log-root="${com.sun.aas.instanceRoot}/logs" application-root="${com.sun.aas.instanceRoot}/applications" version="10.0">
  <security-configurations>
    <authorization-service default="true" name="authorizationService">
      <security-provider name="simpleAuthorization" type="Simple" provider-name="simpleAuthorizationProvider">
        <authorization-provider-config support-policy-deploy="false" name="simpleAuthorizationProviderConfig"/>
      </security-provider>
    </authorization-service>
  </security-configurations>
  <!-- Without a principal, GlassFish looks for one in a key store that this server does not have. -->
  <secure-admin special-admin-indicator="unused">
    <secure-admin-principal dn="CN=unused"/>
  </secure-admin>
  <system-applications/>
  <resources>
    <jdbc-resource pool-name="__TimerPool" jndi-name="jdbc/__TimerPool" object-type="system-all"/>
    <jdbc-connection-pool name="__TimerPool" datasource-classname="org.apache.derby.jdbc.EmbeddedXADataSource" res-type="javax.sql.XADataSource">
      <property name="databaseName" value="memory:ejbtimer"/>
      <property name="connectionAttributes" value=";create=true"/>
    </jdbc-connection-pool>
  </resources>
  <servers>
    <server name="server" config-ref="server-config">
      <resource-ref ref="jdbc/__TimerPool"/>
    </server>
  </servers>
  <nodes>
    <node name="localhost-domain1" type="CONFIG" node-host="localhost" install-dir="${com.sun.aas.productRoot}"/>
  </nodes>
  <configs>
    <config name="server-config">
      <http-service>
        <access-log/>
        <virtual-server id="server" network-listeners="http-listener"/>
      </http-service>
      <iiop-service>
        <orb use-thread-pool-ids="thread-pool-1"/>
        <iiop-listener address="127.0.0.1" port="${backstop.iiop.port}" id="orb-listener-1" lazy-init="true"/>
      </iiop-service>
      <admin-service auth-realm-name="admin-realm" type="das-and-server" system-jmx-connector-name="system">
        <jmx-connector enabled="false" auth-realm-name="admin-realm" security-enabled="false" address="127.0.0.1" port="8686" name="system"/>
      </admin-service>
      <jms-service type="DISABLED" default-jms-host="default_JMS_host">
        <jms-host name="default_JMS_host" host="127.0.0.1" port="7676" lazy-init="true"/>
      </jms-service>
      <connector-service shutdown-timeout-in-seconds="30"/>
      <transaction-service tx-log-dir="${com.sun.aas.instanceRoot}/logs"/>
      <diagnostic-service/>
      <security-service>
        <auth-realm classname="com.sun.enterprise.security.auth.realm.file.FileRealm" name="admin-realm">
          <property value="${com.sun.aas.instanceRoot}/config/admin-keyfile" name="file"/>
          <property value="fileRealm" name="jaas-context"/>
        </auth-realm>
        <auth-realm classname="com.sun.enterprise.security.auth.realm.file.FileRealm" name="file">
          <property value="${com.sun.aas.instanceRoot}/config/keyfile" name="file"/>
          <property value="fileRealm" name="jaas-context"/>
        </auth-realm>
        <jacc-provider policy-configuration-factory-provider="org.glassfish.exousia.modules.locked.SimplePolicyConfigurationFactory" policy-provider="org.glassfish.exousia.modules.locked.SimplePolicyProvider" name="default"/>
      </security-service>
      <java-config/>
      <network-config>
        <protocols>
          <protocol name="http-listener">
            <http default-virtual-server="server" max-connections="250" encoded-slash-enabled="true">
              <file-cache enabled="false"/>
            </http>
          </protocol>
        </protocols>
        <network-listeners>
          <network-listener address="127.0.0.1" port="${backstop.http.port}" protocol="http-listener" transport="tcp" name="http-listener" thread-pool="http-thread-pool"/>
        </network-listeners>
        <transports>
          <transport name="tcp"/>
        </transports>
      </network-config>
      <thread-pools>
        <thread-pool name="http-thread-pool" max-queue-size="4096"/>
        <thread-pool name="thread-pool-1" max-thread-pool-size="200"/>
      </thread-pools>
    </config>
  </configs>
  <property name="administrative.domain.name" value="domain1"/>
</domain>

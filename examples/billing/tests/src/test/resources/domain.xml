<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<domain log-root="${com.sun.aas.instanceRoot}/logs" application-root="${com.sun.aas.instanceRoot}/applications" version="10.0">
  <resources>
    <resource-adapter-config resource-adapter-name="backstop">
      <property name="hostName" value="127.0.0.1"/>
      <property name="port" value="${mq.port}"/>
      <property name="queueManager" value="QM1"/>
    </resource-adapter-config>
    <admin-object-resource jndi-name="lp/orders" res-adapter="backstop"
        res-type="io.github.backstop.ra.BackstopListenerPort" class-name="io.github.backstop.ra.BackstopListenerPort">
      <property name="listenerPort" value="LP.ORDERS"/>
      <property name="queueName" value="ORDERS"/>
      <property name="maximumRetries" value="3"/>
      <property name="initialState" value="STOPPED"/>
    </admin-object-resource>
  </resources>
  <servers>
    <server name="server" config-ref="server-config">
      <resource-ref ref="lp/orders"/>
    </server>
  </servers>

  <!-- The rest is a small Payara with no listener, cluster or broker. -->
  <hazelcast-runtime-configuration enabled="false" host-aware-partitioning="false"/>
  <security-configurations>
    <authorization-service default="true" name="authorizationService">
      <security-provider name="simpleAuthorization" type="Simple" provider-name="simpleAuthorizationProvider">
        <authorization-provider-config support-policy-deploy="false" name="simpleAuthorizationProviderConfig"/>
      </security-provider>
    </authorization-service>
  </security-configurations>
  <system-applications/>
  <configs>
    <config name="server-config">
      <payara-executor-service-configuration/>
      <http-service>
        <access-log/>
        <virtual-server id="server" network-listeners="http-listener"/>
      </http-service>
      <iiop-service>
        <orb use-thread-pool-ids="thread-pool-1"/>
        <iiop-listener address="127.0.0.1" port="3700" enabled="false" id="orb-listener-1" lazy-init="true"/>
      </iiop-service>
      <admin-service auth-realm-name="admin-realm" type="das-and-server" system-jmx-connector-name="system">
        <jmx-connector enabled="false" auth-realm-name="admin-realm" security-enabled="false" address="127.0.0.1" port="8686" name="system"/>
      </admin-service>
      <jms-service type="DISABLED" default-jms-host="default_JMS_host">
        <jms-host name="default_JMS_host" host="127.0.0.1" port="7676" lazy-init="true"/>
      </jms-service>
      <connector-service shutdown-timeout-in-seconds="30"/>
      <transaction-service tx-log-dir="${com.sun.aas.instanceRoot}/logs"/>
      <phone-home-runtime-configuration enabled="false"/>
      <hazelcast-config-specific-configuration enabled="false"/>
      <security-service>
        <auth-realm classname="com.sun.enterprise.security.auth.realm.file.FileRealm" name="admin-realm">
          <property value="${com.sun.aas.instanceRoot}/config/admin-keyfile" name="file"/>
          <property value="fileRealm" name="jaas-context"/>
        </auth-realm>
        <auth-realm classname="com.sun.enterprise.security.auth.realm.file.FileRealm" name="file">
          <property value="${com.sun.aas.instanceRoot}/config/keyfile" name="file"/>
          <property value="fileRealm" name="jaas-context"/>
        </auth-realm>
        <jacc-provider policy-configuration-factory-provider="org.glassfish.exousia.modules.def.DefaultPolicyConfigurationFactory" policy-provider="org.glassfish.exousia.modules.def.DefaultPolicy" name="default"/>
      </security-service>
      <java-config/>
      <network-config>
        <protocols>
          <protocol name="http-listener">
            <http default-virtual-server="server">
              <file-cache enabled="false"/>
            </http>
          </protocol>
        </protocols>
        <network-listeners>
          <network-listener address="127.0.0.1" port="8080" enabled="false" protocol="http-listener" transport="tcp" name="http-listener" thread-pool="http-thread-pool"/>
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

<!-- After the first port and payara.sh of 0.14.0.
     The parts that install does not read are left out. Never change it. -->
<domain application-root="${com.sun.aas.instanceRoot}/applications" version="41" log-root="${com.sun.aas.instanceRoot}/logs">
  <resources>
    <jdbc-resource pool-name="__TimerPool" object-type="system-all" jndi-name="jdbc/__TimerPool" />
    <jdbc-resource pool-name="H2Pool" object-type="system-all" jndi-name="jdbc/__default" />
    <jdbc-connection-pool datasource-classname="org.h2.jdbcx.JdbcDataSource" name="__TimerPool" res-type="javax.sql.XADataSource">
      <property name="URL" value="jdbc:h2:${com.sun.aas.instanceRoot}/lib/databases/ejbtimer;AUTO_SERVER=TRUE" />
    </jdbc-connection-pool>
    <jdbc-connection-pool is-isolation-level-guaranteed="false" datasource-classname="org.h2.jdbcx.JdbcDataSource" name="H2Pool" res-type="javax.sql.DataSource">
      <property name="URL" value="jdbc:h2:${com.sun.aas.instanceRoot}/lib/databases/embedded_default;AUTO_SERVER=TRUE" />
    </jdbc-connection-pool>
    <resource-adapter-config resource-adapter-name="backstop">
      <property name="queueManager" description="Set by payara.sh" value="QM1" />
      <property name="profile" description="Set by payara.sh" value="production" />
      <property name="connectionNameList" description="Set by payara.sh" value="localhost(22913)" />
      <property name="channel" description="Set by payara.sh" value="ORDERS.SVRCONN" />
      <property name="userName" description="Set by payara.sh" value="orders" />
      <property name="password" description="Set by payara.sh" value="${ALIAS=backstop_mq_password}" />
      <property name="sslCipherSuite" description="Set by payara.sh" value="TLS_AES_128_GCM_SHA256" />
      <property name="sslPeerName" description="Set by payara.sh" value="CN=QM1" />
      <property name="sslKeyStore" description="Set by payara.sh" value="/srv/shop/orders.p12" />
      <property name="sslKeyStorePassword" description="Set by payara.sh" value="${ALIAS=backstop_mq_store_password}" />
      <property name="sslTrustStore" description="Set by payara.sh" value="/srv/shop/trust.p12" />
      <property name="sslTrustStorePassword" description="Set by payara.sh" value="${ALIAS=backstop_mq_store_password}" />
    </resource-adapter-config>
    <connector-connection-pool resource-adapter-name="backstop" name="backstopPool" connection-definition-name="jakarta.jms.ConnectionFactory" transaction-support="XATransaction" />
    <connector-resource pool-name="backstopPool" jndi-name="jms/backstop" />
    <admin-object-resource res-adapter="backstop" res-type="io.github.backstop.ra.BackstopListenerPort" jndi-name="lp/orders">
      <property name="queueName" value="ORDERS" />
      <property name="listenerPort" value="LP.ORDERS" />
      <property name="keepOrder" value="false" />
    </admin-object-resource>
    <jdbc-connection-pool max-pool-size="47" datasource-classname="io.github.backstop.postgresql.BackstopXADataSource" name="shop" validation-table-name="pg_am" is-connection-validation-required="true" res-type="javax.sql.XADataSource">
      <property name="password" description="Set by payara.sh" value="${ALIAS=backstop_db_password}" />
      <property name="databaseName" description="Set by payara.sh" value="postgres" />
      <property name="socketTimeout" value="60" />
      <property name="serverName" description="Set by payara.sh" value="localhost" />
      <property name="user" description="Set by payara.sh" value="shop" />
      <property name="portNumber" description="Set by payara.sh" value="24336" />
    </jdbc-connection-pool>
    <jdbc-resource pool-name="shop" jndi-name="jdbc/shop" />
  </resources>
  <servers>
    <server config-ref="server-config" name="server">
      <application-ref ref="backstop" virtual-servers="server" />
      <application-ref ref="backstop-no-rar" virtual-servers="server" />
      <application-ref ref="invoices" virtual-servers="server" />
      <resource-ref ref="jdbc/__TimerPool" />
      <resource-ref ref="jdbc/__default" />
      <resource-ref ref="concurrent/__defaultManagedExecutorService" />
      <resource-ref ref="concurrent/__defaultManagedScheduledExecutorService" />
      <resource-ref ref="jms/backstop" />
      <resource-ref ref="lp/orders" />
      <resource-ref ref="concurrent/__defaultContextService" />
      <resource-ref ref="concurrent/__defaultManagedThreadFactory" />
      <resource-ref ref="jdbc/shop" />
      <system-property name="backstop.webhook.urlFile" description="Set by payara.sh" value="${com.sun.aas.instanceRoot}/config/backstop.webhook.url" />
    </server>
  </servers>
  <configs>
    <config name="server-config">
      <connector-service />
      <transaction-service automatic-recovery="true" tx-log-dir="${com.sun.aas.instanceRoot}/logs" timeout-in-seconds="120">
        <property name="xa-servername" value="${com.sun.aas.hostName}${com.sun.aas.instanceRoot}" />
      </transaction-service>
      <java-config>
        <jvm-options>-Dfish.payara.jts.RecoveryResynchTimeout=0</jvm-options>
      </java-config>
      <network-config>
        <network-listeners>
          <network-listener protocol="http-listener-1" address="127.0.0.1" port="8080" name="http-listener-1" thread-pool="http-thread-pool" transport="tcp" />
          <network-listener protocol="http-listener-2" address="127.0.0.1" port="8181" name="http-listener-2" thread-pool="http-thread-pool" transport="tcp" />
          <network-listener protocol="admin-listener" address="127.0.0.1" port="4848" name="admin-listener" thread-pool="admin-thread-pool" transport="tcp" />
        </network-listeners>
      </network-config>
    </config>
  </configs>
  <applications>
    <application deployment-time="9451" object-type="user" name="backstop" time-deployed="1799487656643" location="${com.sun.aas.instanceRootURI}/applications/backstop/" />
    <application deployment-time="33794" object-type="user" name="backstop-no-rar" time-deployed="1799487691939" location="${com.sun.aas.instanceRootURI}/applications/backstop-no-rar/" />
    <application deployment-time="14725" object-type="user" name="invoices" location="${com.sun.aas.instanceRootURI}/applications/invoices/" time-deployed="1799487884350" />
  </applications>
</domain>

<!-- The same parts with the objects of ShopObjects -->
<domain>
  <resources>
    <connector-connection-pool resource-adapter-name="backstop" name="backstopPool"
        connection-definition-name="jakarta.jms.ConnectionFactory" transaction-support="XATransaction">
      <property name="hostName" value="mq1"/>
      <property name="password" value="${ALIAS=backstop_mq_password}"/>
    </connector-connection-pool>
    <connector-resource pool-name="backstopPool" jndi-name="jms/backstop"/>
    <jdbc-connection-pool name="shop" res-type="javax.sql.XADataSource" datasource-classname="org.example.Xa"
        steady-pool-size="12" max-wait-time-in-millis="7">
      <property name="password" value="${ALIAS=backstop_db_password}"/>
    </jdbc-connection-pool>
    <jdbc-resource pool-name="shop" jndi-name="jdbc/shop"/>
    <admin-object-resource res-adapter="backstop" res-type="io.github.backstop.ra.BackstopListenerPort"
        jndi-name="lp/LP.ORDERS">
      <property name="listenerPort" value="LP.ORDERS"/>
      <property name="otherProperties" value=" outagePause = 3;recoveryInterval=5; "/>
    </admin-object-resource>
  </resources>
  <servers>
    <server config-ref="server-config" name="server">
      <application-ref ref="backstop"/>
      <application-ref ref="backstop-no-rar"/>
      <application-ref ref="orders"/>
    </server>
  </servers>
  <configs>
    <config name="server-config">
      <transaction-service automatic-recovery="true" timeout-in-seconds="120">
        <property name="xa-servername" value="own"/>
      </transaction-service>
      <java-config><jvm-options>-Dfish.payara.jts.RecoveryResynchTimeout=0</jvm-options></java-config>
      <network-config>
        <network-listeners>
          <network-listener address="127.0.0.1" port="4848" name="admin-listener"/>
        </network-listeners>
      </network-config>
    </config>
  </configs>
  <applications>
    <application name="backstop"/>
    <application name="backstop-no-rar"/>
    <application name="orders"/>
  </applications>
</domain>

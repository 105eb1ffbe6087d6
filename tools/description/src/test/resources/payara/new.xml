<!-- The parts of a new domain that the driver reads -->
<domain>
  <resources>
    <jdbc-resource pool-name="H2Pool" jndi-name="jdbc/__default"/>
    <jdbc-connection-pool name="H2Pool" datasource-classname="org.h2.jdbcx.JdbcDataSource"/>
  </resources>
  <servers><server config-ref="server-config" name="server"></server></servers>
  <configs>
    <config name="server-config">
      <transaction-service/>
      <java-config><jvm-options>-server</jvm-options></java-config>
      <network-config>
        <network-listeners>
          <network-listener port="${HTTP_PORT}" name="http-listener-1"/>
          <network-listener address="127.0.0.1" port="4848" name="admin-listener"/>
        </network-listeners>
      </network-config>
      <system-property name="HTTP_PORT" value="8081"/>
    </config>
  </configs>
</domain>

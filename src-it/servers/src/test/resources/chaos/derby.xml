<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The driver's own data source, which reports a lost connection correctly. -->
<server>
  <featureManager>
    <feature>jdbc-4.3</feature>
  </featureManager>
  <dataSource id="shop" jndiName="jdbc/shop" type="javax.sql.XADataSource" validationTimeout="5s">
    <jdbcDriver javax.sql.XADataSource="org.apache.derby.jdbc.ClientXADataSource">
      <library><fileset dir="${BACKSTOP_HOME}/deploy" includes="derbyclient.jar,derbyshared.jar,derbytools.jar"/></library>
    </jdbcDriver>
    <properties.derby.client serverName="${DB_HOST}" portNumber="${DB_PORT}" databaseName="${DB_NAME}"
                             user="${DB_USER}" password="${DB_PASSWORD}"/>
  </dataSource>
</server>

<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- For Open Liberty's configDropins/defaults. The driver, postgresql.jar, goes into the distribution's deploy. -->
<server>
  <featureManager>
    <feature>jdbc-4.3</feature>
  </featureManager>
  <dataSource id="shop" jndiName="jdbc/shop" type="javax.sql.XADataSource" validationTimeout="5s">
    <jdbcDriver javax.sql.XADataSource="io.github.backstop.postgresql.BackstopXADataSource">
      <library><fileset dir="${BACKSTOP_HOME}/deploy" includes="postgresql.jar,backstop-postgresql.jar"/></library>
    </jdbcDriver>
    <properties.postgresql serverName="${DB_HOST}" portNumber="${DB_PORT}" databaseName="${DB_NAME}"
                           user="${DB_USER}" password="${DB_PASSWORD}" socketTimeout="60"/>
  </dataSource>
</server>

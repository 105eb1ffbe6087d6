<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- For Open Liberty's configDropins/defaults. The driver, mariadb.jar, goes into the distribution's deploy. -->
<server>
  <featureManager>
    <feature>jdbc-4.3</feature>
  </featureManager>
  <dataSource id="shop" jndiName="jdbc/shop" type="javax.sql.XADataSource" validationTimeout="5s"
              isolationLevel="TRANSACTION_REPEATABLE_READ">
    <jdbcDriver javax.sql.XADataSource="io.github.backstop.jdbc.CompletingXADataSource">
      <library><fileset dir="${BACKSTOP_HOME}/deploy" includes="mariadb.jar,backstop-jdbc.jar"/></library>
    </jdbcDriver>
    <properties uniqueName="shop" xaDataSourceClass="org.mariadb.jdbc.MariaDbDataSource"
                URL="jdbc:mariadb://${DB_HOST}:${DB_PORT}/${DB_NAME}?socketTimeout=60000"
                user="${DB_USER}" password="${DB_PASSWORD}"/>
  </dataSource>
</server>

<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!DOCTYPE resources PUBLIC "-//GlassFish.org//DTD GlassFish Application Server 3.1 Resource Definitions//EN"
    "glassfish-resources_1_5.dtd">
<resources>
  <jdbc-connection-pool name="java:app/scopedPool" res-type="javax.sql.XADataSource"
                        datasource-classname="io.github.backstop.jdbc.CompletingXADataSource">
    <property name="uniqueName" value="scoped"/>
    <property name="xaDataSourceClass" value="com.mysql.cj.jdbc.MysqlXADataSource"/>
    <property name="url" value="${ENV=DB_URL}"/>
    <property name="user" value="ledger"/>
    <property name="password" value="db-secret"/>
  </jdbc-connection-pool>
  <jdbc-resource jndi-name="java:app/scoped" pool-name="java:app/scopedPool"/>
</resources>

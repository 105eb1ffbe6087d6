<!-- SPDX-License-Identifier: Apache-2.0 -->
<server>
  <featureManager><feature>jdbc-4.2</feature></featureManager>
  <dataSource jndiName="jdbc/journal" transactional="false" validationTimeout="5s">
    <jdbcDriver><library><file name="${server.config.dir}/postgresql.jar"/></library></jdbcDriver>
    <properties.postgresql serverName="localhost" portNumber="5432" databaseName="backstop" user="backstop"
                           password="secret" socketTimeout="60"/>
  </dataSource>
</server>

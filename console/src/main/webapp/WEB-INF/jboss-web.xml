<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The reference makes WildFly stop the console before a shared journal's data source, so that the server can record
     that it has left. Nothing looks it up, so without such a journal any name will do that is always bound.
     The journal's own property would not do, because its name may lack "java:". -->
<jboss-web>
  <resource-ref>
    <res-ref-name>jdbc/journalOutlivesConsole</res-ref-name>
    <res-type>javax.sql.DataSource</res-type>
    <lookup-name>${backstop-console.dependsOn:java:jboss/TransactionSynchronizationRegistry}</lookup-name>
  </resource-ref>
</jboss-web>

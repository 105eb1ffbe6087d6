# SPDX-License-Identifier: Apache-2.0
format: 1
dataSources:
  jdbc/Orders:
    class: org.postgresql.xa.PGXADataSource
    drivers: [driver.jar]
    name: orders
    properties:
      serverName: ${DB_HOST}
      portNumber: ${DB_PORT}
      databaseName: ${DB_NAME}
      user: ${DB_USER}
      password: ${DB_PASSWORD}
  jdbc/journal:
    class: org.postgresql.ds.PGConnectionPoolDataSource
    xa: false
    drivers: [driver.jar]
    name: journal
    properties:
      serverName: ${DB_HOST}
      portNumber: ${DB_PORT}
      databaseName: ${JOURNAL_DB_NAME}
      user: ${JOURNAL_DB_USER}
      password: ${JOURNAL_DB_PASSWORD}
      socketTimeout: 60

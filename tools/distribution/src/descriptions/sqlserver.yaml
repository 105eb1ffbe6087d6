# SPDX-License-Identifier: Apache-2.0
format: 1
dataSources:
  jdbc/shop:
    class: com.microsoft.sqlserver.jdbc.SQLServerXADataSource
    drivers: [driver.jar]
    name: shop
    properties:
      serverName: ${DB_HOST}
      portNumber: ${DB_PORT}
      databaseName: ${DB_NAME}
      user: ${DB_USER}
      password: ${DB_PASSWORD}

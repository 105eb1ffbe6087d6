# SPDX-License-Identifier: Apache-2.0
format: 1
dataSources:
  jdbc/shop:
    class: com.mysql.cj.jdbc.MysqlXADataSource
    drivers: [driver.jar]
    name: shop
    properties:
      url: jdbc:mysql://${DB_HOST}:${DB_PORT}/${DB_NAME}?fallbackToSystemKeyStore=false
      user: ${DB_USER}
      password: ${DB_PASSWORD}

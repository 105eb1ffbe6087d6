# SPDX-License-Identifier: Apache-2.0
format: 1
dataSources:
  jdbc/shop:
    class: org.mariadb.jdbc.MariaDbDataSource
    drivers: [driver.jar]
    name: shop
    properties:
      url: jdbc:mariadb://${DB_HOST}:${DB_PORT}/${DB_NAME}
      user: ${DB_USER}
      password: ${DB_PASSWORD}

# yaml-language-server: $schema=backstop.schema.json
# SPDX-License-Identifier: Apache-2.0
# One production server with a new bean, TLS and a database; see docs/reference/description.md.
# Copy this directory, and fill in this file and secrets.env. This file holds no secret, so keep it in Git.
# ${NAME} comes from secrets.env or the environment. Paths are relative to this file.
format: 1

queueManagers:
  QM1:
    connectionNameList: localhost(1414)    # for a standby instance, add its address after a comma
    channel: ORDERS.SVRCONN
    userName: orders
    password: ${MQ_PASSWORD}
    sslCipherSuite: TLS_AES_128_GCM_SHA256
    sslPeerName: CN=QM1
    sslKeyStore: orders.p12
    sslKeyStorePassword: ${MQ_STORE_PASSWORD}
    sslTrustStore: trust.p12
    sslTrustStorePassword: ${MQ_STORE_PASSWORD}

factories:
  jms/backstop:
    queueManager: QM1

ports:
  LP.ORDERS:
    jndiName: lp/orders    # what the bean names in listenerPortJndi
    connectionFactoryLookup: jms/backstop
    queueName: ORDERS
    profile: production
    # With false, other messages pass one that fails. With true, each poison message holds up all others for 15 minutes.
    keepOrder: false

# Without a database, remove this section.
dataSources:
  jdbc/shop:
    class: org.postgresql.xa.PGXADataSource
    drivers: [drivers/postgresql.jar]
    name: shop    # recovery knows the pool by this name, so never change it
    properties:
      serverName: localhost
      portNumber: 5432
      databaseName: shop
      user: shop
      password: ${DB_PASSWORD}
      socketTimeout: 60

applications:
  sample.jar:    # its name on the server, whatever the file is called
    archive: sample.jar

console:
  operatorPassword: ${OPERATOR_PASSWORD}

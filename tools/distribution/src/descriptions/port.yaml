# SPDX-License-Identifier: Apache-2.0
# The port of the set-ups for Payara Micro and managed domains. Their variables are those of settings.sh.
format: 1
adapter:
  profile: production
  connectionNameList: ${MQ_ADDRESSES}
  queueManager: ${MQ_QUEUE_MANAGER}
  channel: ${MQ_CHANNEL}
  userName: ${MQ_USER}
  password: ${MQ_PASSWORD}
  sslCipherSuite: ${MQ_CIPHER}
  sslPeerName: ${MQ_PEER_NAME}
  sslKeyStore: ${MQ_KEY_STORE}
  sslKeyStorePassword: ${MQ_STORE_PASSWORD}
  sslTrustStore: ${MQ_TRUST_STORE}
  sslTrustStorePassword: ${MQ_STORE_PASSWORD}
factories:
  jms/backstop:
    name: backstopPool
destinations:
  jms/orders:
    baseQueueName: ORDERS
ports:
  LP.ORDERS:
    jndiName: lp/orders
    destinationLookup: jms/orders
    maximumSessions: 1
    keepOrder: ${MQ_KEEP_ORDER}

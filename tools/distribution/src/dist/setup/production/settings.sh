# SPDX-License-Identifier: Apache-2.0
# The variables of Payara Micro and of managed domains, which load this file at every start.
# These values suit the trial in docs/guide/production.md.
# Let only its owner read it, because it holds passwords.
# Keep the single quotes, which protect &, $ and spaces. Write a quote within a value as '\''.
export BACKSTOP_HOME="$PWD"

# For a standby instance, add its address after a comma.
export MQ_ADDRESSES='localhost(1414)'
export MQ_QUEUE_MANAGER=QM1
export MQ_CHANNEL=ORDERS.SVRCONN
export MQ_USER='orders'
export MQ_PASSWORD='mq-secret'
export MQ_CIPHER=TLS_AES_128_GCM_SHA256
export MQ_PEER_NAME='CN=QM1'
export MQ_KEY_STORE="$PWD/orders.p12"
export MQ_TRUST_STORE="$PWD/trust.p12"
export MQ_STORE_PASSWORD='store-secret'

# With false, other messages pass one that fails. With true, or unset with one session, each poison message
# holds up all others for 15 minutes.
# export MQ_KEEP_ORDER=false

# Where the console posts its notifications, and its own address for their links.
# export BACKSTOP_WEBHOOK_URL='https://chat.example.com/hook'
# export BACKSTOP_WEBHOOK_CONSOLEURL='https://shop.example.com/backstop'

# Only the files named after a database read these.
export DB_HOST=localhost
export DB_PORT=5432
export DB_NAME=shop
export DB_USER='shop'
export DB_PASSWORD='db-secret'

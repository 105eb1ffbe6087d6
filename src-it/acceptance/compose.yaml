# SPDX-License-Identifier: Apache-2.0
# IBM MQ Advanced for Developers, with the objects of the acceptance suite.
# This container has never run: the file has only passed "docker-compose config".
name: backstop-acceptance

x-required: ${MQ_PASSWORD:?set MQ_PASSWORD to a password of at least 8 characters}

services:
  mq:
    image: ${MQ_IMAGE:-icr.io/ibm-messaging/mq:9.4.4.1-r1}
    # IBM publishes no image for Arm. For one that you have built, set MQ_PLATFORM=linux/arm64.
    platform: ${MQ_PLATFORM:-linux/amd64}
    environment:
      LICENSE: ${MQ_LICENSE:?set MQ_LICENSE to accept if you accept the licence of IBM, or to view to print it}
      MQ_QMGR_NAME: QM1
    secrets:
      - mqAppPassword
      - mqAdminPassword
    ports:
      - 127.0.0.1:${MQ_PORT:-1414}:1414
    volumes:
      - ./acceptance.mqsc:/etc/mqm/90-backstop.mqsc:ro,z
      - ./throwaway.mqsc:/etc/mqm/91-backstop.mqsc:ro,z
    healthcheck:
      test: [CMD, chkmqready]
      interval: 5s
      retries: 60

secrets:
  mqAppPassword:
    environment: MQ_PASSWORD
  mqAdminPassword:
    environment: MQ_PASSWORD

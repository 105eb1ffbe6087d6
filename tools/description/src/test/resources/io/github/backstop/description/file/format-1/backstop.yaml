# Format 1 as it was first released, with each of its own keys. Never change this file: every release must read it.
format: 1
server:
  edition: javax
  transactionTimeout: 120
  properties:
    freight.region: NO
  jndiStrings:
    freight/depot: 0500
adapter:
  queueWatchDepth: 50
queueManagers:
  FRT1:
    hostName: localhost
    port: 1421
    channel: FRT.APP.SVRCONN
    userName: frtapp
    password: ${MQ_PASSWORD}
    sslCipherSuite: '*TLS12ORHIGHER'
    sslPeerName: CN=FRT1,O=Freight
    sslTrustStore: trust.p12
factories:
  jms/freight/QCF:
    queueManager: FRT1
  jms/freight/TCF:
    type: TopicConnectionFactory
    queueManager: FRT1
    name: tariffs
    poolSize: 100
    transactionSupport: LocalTransaction
    securityApplication: true
    channel: FRT.TARIFFS
    clientId: freight01
destinations:
  jms/freight/Bookings:
    baseQueueName: FRT.BOOKING.IN
  jms/freight/Tariffs:
    baseTopicName: tariffs/#
ports:
  BookingLP:
    connectionFactoryLookup: jms/freight/QCF
    destinationLookup: jms/freight/Bookings
    profile: production
    activation:
      poolTimeout: 1000
  TrackingLP:
    jndiName: lp/tracking
    connectionFactoryLookup: jms/freight/QCF
    queueName: FRT.TRACK.IN
    activationSpecs: [tracking/TrackingMDB]
  TariffLP:
    connectionFactoryLookup: jms/freight/TCF
    destinationLookup: jms/freight/Tariffs
dataSources:
  jdbc/freight:
    class: org.postgresql.xa.PGXADataSource
    xa: true
    drivers: [drivers/postgresql.jar]
    name: freight
    poolSize: 15
    isolation: TRANSACTION_SERIALIZABLE
    properties:
      url: jdbc:postgresql://${DB_HOST}/freight
      password: ${DB_PASSWORD}
applications:
  freight.ear:
    archive: target/freight-1.0.ear
    origin: websphere
    modules:
      freight-ejb.jar:
        beans:
          BookingMDB:
            port: BookingLP
            references:
              jdbc/DS: jdbc/freight
            environment:
              suffix: ''
            transactionTimeout: 300
          TariffMDB:
            port: TariffLP
            activation:
              subscriptionDurability: Durable
              subscriptionName: freight.ear/freight-ejb.jar/TariffMDB
      freight-web.war:
        references:
          jms/Out: jms/freight/Bookings
        environment:
          debug: off
          greeting: Dear $${name}
console:
  operatorPassword: ${OPERATOR_PASSWORD}

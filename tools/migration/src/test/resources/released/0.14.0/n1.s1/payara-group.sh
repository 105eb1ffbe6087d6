#!/bin/sh
# Installs the adapter, the resources and the console on a deployment group; see docs/reference/domains.md.
set -e
if [ $# -lt 2 ] || [ $# -gt 3 ]; then
  echo 'Usage: sh payara-group.sh GROUP CONFIG [POSTGRESQL_DRIVER_FOR_THE_JOURNAL]' >&2
  exit 2
fi
# First, so that a wrong name or an adapter that is already there leaves the domain unchanged.
asadmin get "configs.config.$2.name"
asadmin deploy --target "$1" --name backstop backstop.rar
asadmin set "configs.config.$2.transaction-service.automatic-recovery=true"
asadmin set "configs.config.$2.transaction-service.timeout-in-seconds=120"
if ! asadmin get configs.config."$2".transaction-service.property.xa-servername > /dev/null 2>&1; then
  asadmin set configs.config."$2".transaction-service.property.xa-servername='${com.sun.aas.hostName}${com.sun.aas.instanceRoot}'
fi
if ! asadmin list-jvm-options --target "$2" | grep -qF -- -Dfish.payara.jts.RecoveryResynchTimeout=0; then
  asadmin create-jvm-options --target "$2" -- -Dfish.payara.jts.RecoveryResynchTimeout=0
fi
export AS_ADMIN_TARGET="$2"
export AS_ADMIN_TARGET="$1"
asadmin create-connector-connection-pool --raname backstop --connectiondefinition jakarta.jms.QueueConnectionFactory --transactionsupport XATransaction --property 'hostName=127.0.0.1:port=23414:channel=CLAIMS.SVRCONN:queueManager=QM1:applicationSessions=WEBSPHERE' jms_ClaimsQCF_pool
asadmin create-connector-resource --poolname jms_ClaimsQCF_pool jms/ClaimsQCF
asadmin create-resource-ref jms/ClaimsQCF
asadmin create-admin-object --raname backstop --restype jakarta.jms.Queue --property 'baseQueueName=CLAIMS.IN' jms/ClaimsIn
asadmin create-resource-ref jms/ClaimsIn
asadmin create-admin-object --raname backstop --restype io.github.backstop.ra.BackstopListenerPort --property 'maximumRetries=2:maximumSessions=1:maximumMessages=1:initialState=STARTED:connectionFactoryLookup=jms/ClaimsQCF:destinationLookup=jms/ClaimsIn' lp/ClaimsPort
asadmin create-resource-ref lp/ClaimsPort
if [ $# -eq 3 ]; then
  asadmin add-library "$3"
  asadmin create-jdbc-connection-pool --restype javax.sql.DataSource --datasourceclassname org.postgresql.ds.PGSimpleDataSource --isconnectvalidatereq=true --validationmethod table --validationtablename pg_am --property 'serverName=${ENV\=JOURNAL_HOST}:portNumber=${ENV\=JOURNAL_PORT}:databaseName=${ENV\=JOURNAL_NAME}:user=${ENV\=JOURNAL_USER}:password=${ENV\=JOURNAL_PASSWORD}:socketTimeout=60' backstop-journal
  asadmin create-jdbc-resource --connectionpoolid backstop-journal jdbc/backstop-journal
  asadmin create-resource-ref jdbc/backstop-journal
  asadmin create-system-properties --target "$2" backstop.journal.dataSource=jdbc/backstop-journal
else
  echo 'The instances share no journal, so each console shows only its own ports.' >&2
fi
asadmin deploy backstop-no-rar.ear

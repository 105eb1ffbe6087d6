#!/bin/sh
# Listener ports of n1/s1. Before: asadmin deploy --name backstop backstop.rar
set -e
asadmin set configs.config.server-config.transaction-service.automatic-recovery=true
asadmin set configs.config.server-config.transaction-service.timeout-in-seconds=120
if ! asadmin get configs.config.server-config.transaction-service.property.xa-servername > /dev/null 2>&1; then
  asadmin set configs.config.server-config.transaction-service.property.xa-servername='${com.sun.aas.hostName}${com.sun.aas.instanceRoot}'
fi
if ! asadmin list-jvm-options --target server-config | grep -qF -- -Dfish.payara.jts.RecoveryResynchTimeout=0; then
  asadmin create-jvm-options --target server-config -- -Dfish.payara.jts.RecoveryResynchTimeout=0
fi
asadmin create-connector-connection-pool --raname backstop --connectiondefinition jakarta.jms.QueueConnectionFactory --transactionsupport XATransaction --property 'hostName=127.0.0.1:port=23414:channel=CLAIMS.SVRCONN:queueManager=QM1:applicationSessions=WEBSPHERE' jms_ClaimsQCF_pool
asadmin create-connector-resource --poolname jms_ClaimsQCF_pool jms/ClaimsQCF
asadmin create-admin-object --raname backstop --restype jakarta.jms.Queue --property 'baseQueueName=CLAIMS.IN' jms/ClaimsIn
asadmin create-admin-object --raname backstop --restype io.github.backstop.ra.BackstopListenerPort --property 'maximumRetries=2:maximumSessions=1:maximumMessages=1:initialState=STARTED:connectionFactoryLookup=jms/ClaimsQCF:destinationLookup=jms/ClaimsIn' lp/ClaimsPort

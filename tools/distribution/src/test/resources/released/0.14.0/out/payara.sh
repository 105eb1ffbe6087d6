asadmin create-connector-connection-pool --property 'password=${ENV\=MQ_PASSWORD}' orders
asadmin create-admin-object --property 'maximumSessions=5' lp/Orders

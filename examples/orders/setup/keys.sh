# SPDX-License-Identifier: Apache-2.0
# Creates self-signed keys for the queue manager and the application, and a trust store with both certificates,
# in the current directory. They are for trying the example: in production, use your certificate authority.
set -eu
keytool="${JAVA_HOME:+$JAVA_HOME/bin/}keytool"
for name in QM1 orders; do
  "$keytool" -genkeypair -keyalg EC -alias $name -dname CN=$name -keystore $name.p12 -storepass store-secret
  "$keytool" -exportcert -alias $name -keystore $name.p12 -storepass store-secret |
    "$keytool" -importcert -noprompt -alias $name -keystore trust.p12 -storepass store-secret
done

# The application's login, for backstop --connection orders.properties
umask 077
printf '%s=%s\n' channel ORDERS.SVRCONN userName orders password mq-secret \
  sslCipherSuite TLS_AES_128_GCM_SHA256 sslPeerName CN=QM1 \
  sslKeyStore "$PWD/orders.p12" sslKeyStorePassword store-secret \
  sslTrustStore "$PWD/trust.p12" sslTrustStorePassword store-secret > orders.properties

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

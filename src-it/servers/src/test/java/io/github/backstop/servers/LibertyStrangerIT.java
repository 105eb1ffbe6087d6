// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.Stranger;

/** With transportSecurity, Liberty replaces the JVM's default socket factory. Its images trust the default roots. */
class LibertyStrangerIT extends StrangerContract {

    private static final String SERVER = """
            <server>
              <featureManager>
                <feature>mdb-4.0</feature><feature>messaging-3.1</feature><feature>connectors-2.1</feature>
                <feature>servlet-6.0</feature><feature>jndi-1.0</feature><feature>transportSecurity-1.0</feature>
              </featureManager>
              <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="%1$d" httpsPort="-1"/>
              <applicationManager startTimeout="5m"/>
              <logging consoleLogLevel="INFO"/>
              <keyStore id="defaultKeyStore" password="%4$s"/>
              <ssl id="defaultSSLConfig" trustDefaultCerts="true" verifyHostname="false"/>
              <resourceAdapter id="backstop" location="%2$s/backstop.rar"/>
              <application type="war" location="%2$s/connect.war"/>
              %3$s
            </server>
            """;
    private static final String WAY = """
            <jmsConnectionFactory jndiName="jms/%1$s"><properties.backstop %2$s/></jmsConnectionFactory>
            <jmsActivationSpec id="%1$s/%1$s"><properties.backstop/></jmsActivationSpec>
            <application type="ejb" location="%3$s/%1$s.jar"/>""";

    @Override
    int install() {
        int http = FreePorts.one();
        site.write(String.join("\n", publicRoots()), Liberty.SERVER + "jvm.options");
        site.write(SERVER.formatted(http, site.directory(), eachWay((way, properties) ->
                WAY.formatted(way, ProbeResource.format(properties, "%s=\"%s\"", " "), site.directory())),
                Stranger.PASSWORD), Liberty.SERVER + "server.xml");
        server = new Liberty().launch(site);
        return http;
    }
}

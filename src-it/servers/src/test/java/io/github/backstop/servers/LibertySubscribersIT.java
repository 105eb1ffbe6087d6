// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

class LibertySubscribersIT extends SubscribersContract {

    private static final String SERVER = """
            <server>
              <featureManager>
                <feature>enterpriseBeansLite-4.0</feature><feature>mdb-4.0</feature><feature>messaging-3.1</feature>
                <feature>connectors-2.1</feature><feature>servlet-6.0</feature><feature>restfulWS-3.1</feature>
                <feature>cdi-4.0</feature><feature>jsonp-2.1</feature><feature>appSecurity-5.0</feature>
              </featureManager>
              <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="%1$d" httpsPort="-1"/>
              <applicationManager startTimeout="5m"/>
              <logging consoleLogLevel="INFO"/>
              <basicRegistry>
                <user name="%4$s" password="%5$s"/><group name="backstop-operator"><member name="%4$s"/></group>
              </basicRegistry>
              <resourceAdapter id="backstop" location="%2$s/backstop.rar">
                <properties.backstop hostName="127.0.0.1" port="%3$d"/>
              </resourceAdapter>
              <application type="ear" location="%2$s/backstop-no-rar.ear"/>
              <application type="ejb" location="%2$s/bank.jar"/>
              <application type="ejb" location="%2$s/other.jar"/>
              <jmsActivationSpec id="other/Other"><properties.backstop maximumSessions="%6$d"/></jmsActivationSpec>
              %7$s
            </server>
            """;

    private final int http = FreePorts.one();

    @Override
    int install(List<String> properties) throws IOException {
        new ReaderModule("other", Map.of("Other", "listenerPort=OTHER queueName=IDLE")).write(site);
        site.write(String.join("\n", properties), Liberty.SERVER + "bootstrap.properties");
        configure(1);
        server = new Liberty().launch(site);
        Stream.of("backstop-no-rar", "bank", "other")
                .forEach(name -> server.awaitOutput("Application " + name + " started"));
        return http;
    }

    private void configure(int sessions) {
        site.write(SERVER.formatted(http, site.directory(), site.mqPort(), USER, PASSWORD, sessions,
                BANK.eachBean("<jmsActivationSpec id='bank/%s'><properties.backstop/></jmsActivationSpec>"::formatted)),
                Liberty.SERVER + "server.xml");
    }

    @Test
    void changingAnotherApplicationsBeanCostsNoPublication() {
        assertNoPublicationIsLostBy(() -> configure(2));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aPausedServerResumesAsAdvised() {
        assertAPausedServerResumesAsAdvised(() -> run("pause"), () -> run("resume"));
    }

    private void run(String action) {
        Liberty.command(site, action, action).run();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.FreePorts;
import java.nio.file.Path;
import java.util.stream.Collectors;

class LibertySpecificationsIT extends SpecificationsContract {
    private static final String SERVER = """
            <server>
              <featureManager>
                <feature>mdb-4.0</feature><feature>messaging-3.1</feature><feature>connectors-2.1</feature>
                <feature>servlet-6.0</feature><feature>jndi-1.0</feature>
              </featureManager>
              <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="%1$d" httpsPort="-1"/>
              <applicationManager startTimeout="5m"/>
              <resourceAdapter id="backstop" location="%2$s/backstop.rar">
                <properties.backstop hostName="127.0.0.1" port="%3$d" userName="adapter" password="pw"
                                     stateDirectory="%4$s"/>
              </resourceAdapter>
              <jmsConnectionFactory jndiName="jms/shop"><properties.backstop clientId="shop"/></jmsConnectionFactory>
              <jmsQueue jndiName="jms/orders"><properties.backstop baseQueueName="SENT"/></jmsQueue>
              <jmsTopic jndiName="jms/prices"><properties.backstop baseTopicName="prices"/></jmsTopic>
              <application location="%2$s/standard.war"/>
              %5$s
            </server>
            """;

    @Override
    int install(Path stateDirectory) {
        int http = FreePorts.one();
        site.write(SERVER.formatted(http, site.directory(), site.mqPort(), stateDirectory,
                MODULES.stream().map(this::elements).collect(Collectors.joining())), Liberty.SERVER + "server.xml");
        server = new Liberty().launch(site);
        server.awaitOutput("Application standard started");
        return http;
    }

    private String elements(ReaderModule module) {
        return "<application type='ejb' location='%s/%s.jar'/>".formatted(site.directory(), module.name())
                + module.eachBean(bean -> "<jmsActivationSpec id='%s/%s'><properties.backstop/></jmsActivationSpec>"
                        .formatted(module.name(), bean));
    }

    @Override
    ServerPort portOf(ReaderModule module, String bean) {
        return ports.port("%1$s#%1$s.jar#%2$s".formatted(module.name(), bean));
    }

    @Override
    String answerWithDefaultSettings() {
        return "res-sharing-scope";
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.xml.sax.InputSource;

/** The production files beside a domain's directory, with an asadmin that only answers and records. */
record ScriptedDomain(Path home) {
    static final String XML = "domain/config/domain.xml";
    static final String SETTINGS = "setup/production/settings.sh";
    private static final String ASADMIN = """
            #!/bin/sh
            cd "$(dirname "$0")"
            case $* in
              *list-applications) printf 'backstop  <connector>\\nsample  <ejb>\\n' ;;
              generate-jvm-report) echo "com.sun.aas.instanceRoot = $PWD/domain"
                echo "com.sun.aas.installRoot = $PWD/payara" ;;
              *list-jdbc-connection-pools) echo shop ;;
              get*xa-servername) grep -q xa-servername commands domain/config/domain.xml ;;
              '--terse get '*) echo "$3=300" ;;
              --terse*) ;;
              *-file-user*) ;;
              --passwordfile*) cp "$2" "$4" ;;
              start-domain*) env > environment ;;
              *shop.ear) echo "$*" >> commands; echo 'Application deployed with name shop.' ;;
              *) printf '%s\\n' "$*" >> commands ;;
            esac
            """;
    private static final String FIRST_PORT = """
            <domain>
              <!-- <resources> -->
              <resources>
                <resource-adapter-config resource-adapter-name="backstop">
                  <property name="port" value="1515"></property>
                  <property description="not name='channel'"
                      value='LIVE' name='queueManager'/>
                  <property name="password" value="old-secret"></property>
                </resource-adapter-config>
              </resources>
              <servers><server config-ref="server-config" name="server"></server></servers>
            </domain>
            """;

    static ScriptedDomain create(Path home) throws IOException {
        ScriptedDomain domain = new ScriptedDomain(home);
        for (Map.Entry<String, Path> file : Packager.files(Path.of("src/dist/setup/production")).entrySet()) {
            domain.append("setup/production/" + file.getKey(), Files.readString(file.getValue()));
        }
        for (String file : List.of("orders.p12", "trust.p12", "deploy/backstop-jdbc.jar",
                "deploy/backstop-postgresql.jar", "domain/applications/sample/ejb-jar.xml", "commands")) {
            domain.append(file, "");
        }
        domain.append(XML, FIRST_PORT);
        assertThat(domain.append("asadmin", ASADMIN).toFile().setExecutable(true)).isTrue();
        return domain;
    }

    /** Adds the pool as asadmin would from the database's file. */
    void addPool(String database) throws IOException {
        append("deploy/" + database + ".jar", "");
        String command = read("setup/production/" + database + ".asadmin");
        String properties = command.replaceFirst("(?s).*--property '(.*)'.*", "$1").replace("&", "&amp;")
                .replaceAll("(\\w+)=((?:\\\\.|[^:])*):?", "<property name='$1' value='$2'/>").replace("\\", "");
        change(XML, "</resources>", "<jdbc-connection-pool name='shop' datasource-classname='"
                + command.replaceFirst("(?s).*--datasourceclassname (\\S+).*", "$1") + "'>" + properties
                + "</jdbc-connection-pool></resources>");
    }

    void export(String variable, String value) throws IOException {
        append(SETTINGS, "export " + variable + "='" + value.replace("'", "'\\''") + "'\n");
    }

    String run(String database, int exitCode) throws IOException, InterruptedException {
        return shell("sh setup/production/payara.sh " + database, exitCode);
    }

    String shell(String commands, int exitCode) throws IOException, InterruptedException {
        Process script = new ProcessBuilder("sh", "-c", "PATH=\"$PWD:$PATH\"; " + commands)
                .directory(home.toFile()).redirectErrorStream(true).start();
        String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(script.waitFor()).as(output).isEqualTo(exitCode);
        assertThat(output).doesNotContain("-secret");
        return output;
    }

    /** Returns the value of the first property of this name, or an empty string. */
    String property(String name) throws XPathExpressionException {
        return XPathFactory.newDefaultInstance().newXPath().evaluate("//*[@name='" + name + "']/@value",
                new InputSource(home.resolve(XML).toUri().toString()));
    }

    String read(String file) throws IOException {
        return Files.readString(home.resolve(file));
    }

    void change(String file, String from, String to) throws IOException {
        assertThat(read(file)).contains(from);
        Files.writeString(home.resolve(file), read(file).replace(from, to));
    }

    Path append(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        return Files.writeString(home.resolve(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import static io.github.backstop.description.payara.ScriptedDomain.DOMAIN;

import io.github.backstop.description.payara.Settings.Service;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A domain that has the objects of a small shop, which a test then changes. */
abstract class ShopObjects {
    static final String FACTORY = "jms/backstop";
    static final String DATA_SOURCE = "jdbc/shop";
    static final String PORT = "lp/LP.ORDERS";
    static final String APPLICATION = "orders.jar";
    static final String POOL = "resources.connector-connection-pool.backstopPool.";

    final List<ServerObject> objects = new ArrayList<>();
    final Map<String, String> variables = new TreeMap<>(Map.of("MQ_PASSWORD", "mq-secret", "DB_PASSWORD", "db-secret",
            "OPERATOR_PASSWORD", "op-secret"));
    ScriptedDomain domain;

    @BeforeEach
    void createTheDomain(@TempDir Path directory) throws IOException, GeneralSecurityException {
        domain = new ScriptedDomain(directory.toRealPath().resolve("my payara"), "installed.xml");
        domain.addAliases("backstop_mq_password", "backstop_db_password");
        objects.addAll(List.of(Service.RECOVERY.with("true"), Service.TIMEOUT.with("120"),
                Settings.jvmOption(Settings.RESYNCH_TIMEOUT, "0"),
                withFile(Kind.ADAPTER, "backstop", domain.deploy("backstop", "backstop.rar", Map.of("old.jar", "1"))),
                object(Kind.FACTORY, FACTORY, "type=ConnectionFactory", "transactionSupport=XATransaction",
                        "hostName=mq1", "password=${ENV=MQ_PASSWORD}"),
                withFile(Kind.DRIVER, "db.jar", domain.archive(DOMAIN + "lib/db.jar", Map.of("Xa.class", "1"))),
                object(Kind.DATA_SOURCE, DATA_SOURCE, "poolName=shop", "type=javax.sql.XADataSource",
                        "class=org.example.Xa", "password=${ENV=DB_PASSWORD}"),
                object(Kind.PORT, PORT, "listenerPort=LP.ORDERS", "recoveryInterval=5", "outagePause=3"),
                withFile(Kind.CONSOLE, "console",
                        domain.deploy("backstop-no-rar", "backstop-no-rar.ear", Map.of("console.war", ""))),
                withFile(Kind.APPLICATION, APPLICATION, domain.deploy("orders", APPLICATION, Map.of("A.class", "1")))));
    }

    @AfterEach
    void closeTheDomain() throws IOException {
        domain.close();
    }

    static ServerObject object(Kind kind, String name, String... assignments) {
        Map<String, String> properties = new LinkedHashMap<>();
        for (String assignment : assignments) {
            properties.put(assignment.split("=", 2)[0], assignment.split("=", 2)[1]);
        }
        return ServerObject.of(kind, name, properties);
    }

    static ServerObject withFile(Kind kind, String name, Path file) {
        return object(kind, name).withFiles(List.of(file));
    }

    /** An empty value removes the property. */
    void set(String name, String property, String value) {
        objects.replaceAll(object -> {
            Map<String, String> properties = new LinkedHashMap<>(object.properties());
            properties.compute(property, (same, old) -> value.isEmpty() ? null : value);
            return object.name().equals(name) ? object.withProperties(properties) : object;
        });
    }

    void release(String name, Map<String, String> entries) throws IOException {
        Path archive = domain.archive("releases/of " + name, entries);
        objects.replaceAll(object -> object.name().equals(name) ? object.withFiles(List.of(archive)) : object);
    }

    /** Returns the calls that change something. */
    List<String> install(String... changedVariables) throws Exception {
        return domain.apply(domain.work(objects, variables, Set.of(changedVariables)));
    }
}

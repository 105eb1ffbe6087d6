// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Backstop's XA data sources, which are written where a driver's own can lose a row. */
public enum XaWrapper {
    POSTGRESQL(PostgresAdvice.BACKSTOP_CLASS, "backstop-postgresql.jar"),
    ANY("io.github.backstop.jdbc.CompletingXADataSource", "backstop-jdbc.jar");

    private static final String OWN_SETTERS = "(?i)serverName|portNumber|databaseName|user|password";

    private final String className;
    private final String jar;

    XaWrapper(String className, String jar) {
        this.className = className;
        this.jar = jar;
    }

    /** Returns the one that this driver's XA class needs on the server. Payara needs one wherever any server does. */
    public static Optional<XaWrapper> of(String driver, TargetServer server) {
        if (driver.equals(PostgresAdvice.DRIVER_CLASS)) {
            return Optional.of(POSTGRESQL);
        }
        boolean needed = server == TargetServer.PAYARA || driver.startsWith("org.mariadb.")
                || (server == TargetServer.WILDFLY && driver.startsWith("org.apache.derby."));
        return needed && !driver.startsWith("io.github.backstop.") ? Optional.of(ANY) : Optional.empty();
    }

    public String className() {
        return className;
    }

    /** Returns where the scripts expect the jar. */
    public String path() {
        return "drivers/" + jar;
    }

    /** Returns the jar, if this program runs from the distribution's directory lib. */
    public Optional<Path> original() {
        try {
            Path lib = Path.of(XaWrapper.class.getProtectionDomain().getCodeSource().getLocation().toURI()).getParent();
            return Optional.of(lib.resolveSibling("deploy").resolve(jar)).filter(Files::isReadable);
        } catch (URISyntaxException | RuntimeException notInAFile) {
            return Optional.empty();
        }
    }

    /** Returns the driver's properties in the form that this data source takes. */
    public Map<String, String> properties(String uniqueName, String driver, Map<String, String> ofDriver) {
        if (this == POSTGRESQL) {
            return ofDriver;
        }
        Map<String, String> own = new LinkedHashMap<>();
        own.put("uniqueName", uniqueName);
        own.put("xaDataSourceClass", driver);
        List<String> others = new ArrayList<>();
        ofDriver.forEach((name, value) -> {
            if (name.equalsIgnoreCase("url")) {
                own.put("url", value);
            } else if (name.matches(OWN_SETTERS)) {
                own.put(name, value);
            } else if (name.equals("connectionProperties") && driver.startsWith("oracle.")) {
                Stream.of(value.split(";")).filter(entry -> !entry.isBlank())
                        .forEach(entry -> others.add(name + "." + entry.strip()));
            } else if (!value.isEmpty()) {
                others.add(name + "=" + value.replace(";", ";;"));
            }
        });
        if (!others.isEmpty()) {
            own.put("xaProperties", String.join(";", others));
        }
        return own;
    }

    /** Returns what the user must do or know, after the subject of a finding. PostgreSQL's needs neither. */
    public Optional<String> advice(String driver) {
        if (this == POSTGRESQL) {
            return Optional.empty();
        }
        String servers = Stream.of(TargetServer.values()).filter(server -> of(driver, server).isPresent())
                .map(TargetServer::toString).collect(Collectors.joining(", "));
        return Optional.of("gets " + className + " on " + servers + ", which has never run against Db2, Oracle or SQL "
                + "Server" + (driver.startsWith("com.microsoft.") ? ". The cell's driver is copied, and any from "
                        + "before mid-2024 can misreport a failover on any server, so update it" : "")
                + ". Give its user the recovery grants in libraries/jdbc/README.md");
    }
}

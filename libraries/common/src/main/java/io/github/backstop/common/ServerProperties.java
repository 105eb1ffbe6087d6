// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * The server's {@code backstop.*} settings. Each is a system property or else an environment variable, named as in
 * MicroProfile Config: {@code backstop.journal.dataSource} is {@code BACKSTOP_JOURNAL_DATASOURCE}.
 */
public record ServerProperties(Properties system, Map<String, String> environment) {

    /** A variable has lost the case of its name, so the names must be known. */
    static final List<String> NAMES = List.of("backstop.fleet.waitSeconds", "backstop.flow.quietSeconds",
            "backstop.health.down", "backstop.journal.dataSource", "backstop.journal.directory",
            "backstop.journal.enabled", "backstop.journal.maxEntries", "backstop.journal.retentionDays",
            "backstop.journal.serverName", "backstop.login.allowClearText",
            "backstop.login.methods", "backstop.login.oidc.audience",
            "backstop.login.oidc.clientId", "backstop.login.oidc.clientSecretFile", "backstop.login.oidc.groupsClaim",
            "backstop.login.oidc.issuer", "backstop.login.oidc.scopes", "backstop.login.oidc.userClaim",
            "backstop.login.passwordLoginSeconds", "backstop.login.recheckSeconds", "backstop.login.rolesFile",
            "backstop.login.trustedProxies", "backstop.messages.edit", "backstop.messages.trashHours",
            "backstop.messages.trashQueue", "backstop.metrics.token", "backstop.metrics.tokenFile",
            "backstop.privacy.file", "backstop.recovery.acceptLoss", "backstop.trace.url",
            "backstop.webhook.afterSeconds",
            "backstop.webhook.consoleUrl", "backstop.webhook.url", "backstop.webhook.urlFile");

    /** Kubernetes adds these for each Service, such as one named backstop-journal. */
    private static final Pattern SERVICE_LINK = Pattern.compile("_(SERVICE_HOST|PORT)(_|$)");

    public static ServerProperties ofThisServer() {
        return new ServerProperties(System.getProperties(), System.getenv());
    }

    /** An empty variable counts as unset, because templates leave such variables behind. */
    public Optional<String> get(String name) {
        return Optional.ofNullable(system.getProperty(name))
                .or(() -> Optional.ofNullable(environment.get(variable(name))).filter(value -> !value.isEmpty()));
    }

    public boolean isTrue(String name) {
        return get(name).filter(Boolean::parseBoolean).isPresent();
    }

    /** Returns a copy of all system properties, with the settings that only the environment has. */
    public Properties all() {
        Properties all = new Properties();
        system.stringPropertyNames().forEach(name -> all.setProperty(name, system.getProperty(name, "")));
        NAMES.forEach(name -> get(name).ifPresent(value -> all.setProperty(name, value)));
        return all;
    }

    /** Returns the variables that begin like a setting and are none. They may be another program's. */
    public List<String> unknownVariables() {
        List<String> known = NAMES.stream().map(ServerProperties::variable).toList();
        return environment.keySet().stream()
                .filter(name -> !known.contains(name) && !SERVICE_LINK.matcher(name).find())
                .filter(name -> known.stream().anyMatch(one -> name.toUpperCase(Locale.ROOT).startsWith(section(one))))
                .sorted().toList();
    }

    private static String section(String variable) {
        return variable.substring(0, variable.indexOf('_', "BACKSTOP_".length()) + 1);
    }

    private static String variable(String name) {
        return name.toUpperCase(Locale.ROOT).replace('.', '_');
    }

    /** The values include secrets. */
    @Override
    public String toString() {
        return "the server's properties and environment";
    }
}

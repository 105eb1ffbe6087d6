// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.application.EnvironmentVariable;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.archive.Secrets;
import io.github.backstop.description.plan.Placeholder;
import io.github.backstop.description.plan.UniqueNames;
import io.github.backstop.migration.cell.Resource;
import io.github.backstop.migration.cell.Security;
import io.github.backstop.migration.cell.ServerConfig;
import io.github.backstop.migration.plan.Finding.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates authentication aliases and SSL configurations. Everything secret becomes a placeholder. */
final class Credentials {
    private static final String ANY_CIPHER = "*TLS12ORHIGHER";

    private final Security security;
    private final ServerConfig server;
    private final UniqueNames variables = new UniqueNames();
    private final Map<String, Placeholder> byDescription = new HashMap<>();
    private final Map<String, Placeholder> byVariable = new HashMap<>();
    private final Origin origin;
    /** Whether an unresolved variable is one of the environment, and keeps its name. */
    private final boolean keepsVariables;

    Credentials(Security security, ServerConfig server, Origin origin) {
        this.origin = origin;
        keepsVariables = origin.type() != Origin.Type.CELL;
        origin.variables().keySet().forEach(variables::claim);
        this.security = security;
        this.server = server;
    }

    static String alias(Resource resource) {
        return resource.values().getOrDefault("mapping.authDataAlias", resource.get("authDataAlias"));
    }

    /** Makes placeholders of unknown values. Left out, a host would become localhost and a peer name go unchecked. */
    void unresolved(String jndiName, Attributes from, Map<String, String> properties,
                    Map<String, Placeholder> secrets) {
        properties.forEach((name, value) -> {
            Optional<Placeholder> kept = kept(name, value, from);
            if (kept.isPresent()) {
                secrets.put(name, kept.get());
            } else if (origin.isUnresolved(value) || value.equals(Secrets.HIDDEN)) {
                secrets.put(name, placeholder(jndiName + "_" + name, name + " of " + from.subject(), value));
                from.report(Kind.VARIABLE, "has " + name + "=" + value + ", which "
                        + (value.equals(Secrets.HIDDEN) ? "holds a secret" : "cannot be resolved") + ". It becomes a "
                        + "variable. Fill in " + secrets.get(name).variable() + " in secrets.env");
            }
        });
        properties.keySet().removeAll(secrets.keySet());
    }

    private Optional<Placeholder> kept(String name, String value, Attributes from) {
        return EnvironmentVariable.of(value).filter(any -> keepsVariables).map(variable -> byVariable.computeIfAbsent(
                variable.expression(), key -> {
                    Origin.Variable known = origin.variables().get(variable.name());
                    return new Placeholder(known == null ? variables.claim(variable.name()) : variable.name(),
                            name + " of " + from.subject(), known == null ? variable.defaultValue() : known.value());
                }));
    }

    private Placeholder placeholder(String name, String description) {
        return placeholder(name, description, "");
    }

    /** Beans that share a specification get separate variables for different expressions. */
    private Placeholder placeholder(String name, String description, String expression) {
        return byDescription.computeIfAbsent(description + expression, key -> new Placeholder(variables.claim(
                "MQ_" + name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_")), description));
    }

    /** The container-managed alias comes first, because listener ports sign on with it. */
    void signOn(String name, String userProperty, Attributes from, Map<String, String> properties,
                Map<String, Placeholder> secrets) {
        String alias = from.take("authenticationAlias", "mapping.authDataAlias", "authDataAlias");
        from.takeIf("xaRecoveryAuthAlias", alias);
        if (!alias.isEmpty()) {
            security.user(alias).ifPresentOrElse(user -> properties.put(userProperty, user), () ->
                    secrets.put(userProperty,
                            placeholder(alias + "_USER", "user id of authentication alias " + alias)));
            secrets.put("password", placeholder(alias + "_PASSWORD", "password of authentication alias " + alias));
            if (keepsVariables) {
                from.withoutEffect("the alias wins", "userName", "username", "password");
            }
        } else {
            properties.putAll(Rule.apply(List.of(Rule.carry("userName", "username")), from));
            String password = from.take("password");
            if (!password.isEmpty()) {
                secrets.put("password", kept("password", password, from)
                        .orElseGet(() -> placeholder(name + "_PASSWORD", "password of " + from.subject())));
            }
        }
        if (!from.take("secExitInitData", "securityExitInit").isEmpty()) {
            secrets.put("securityExitInit", placeholder(name + "_EXIT", "security exit data of " + from.subject()));
        }
        if (!secrets.isEmpty()) {
            from.reportVariable(Kind.AUTHENTICATION_ALIAS, "signs on with "
                    + (alias.isEmpty() ? "a secret" : "alias " + alias) + ". No secret is copied. Fill in "
                    + secrets.values().stream().map(Placeholder::variable).toList() + " in secrets.env");
        }
        for (String other : List.of("mapping.authDataAlias", "authDataAlias", "xaRecoveryAuthAlias")) {
            if (!from.peek(other).isEmpty()) {
                from.report(Kind.AUTHENTICATION_ALIAS, "also has " + other + "=" + from.take(other)
                        + ", but the new factory has one user. That other login is not carried over. Give the "
                        + "factory's user the same authorities");
            }
        }
    }

    /** A connection that had TLS always gets a cipher suite or a channel table, so it cannot become clear text. */
    void tls(Attributes from, Map<String, String> properties, Map<String, Placeholder> secrets) {
        if (from.takeIf("sslType", "NONE") || (from.peek("sslType") + from.peek("sslConfiguration")).isEmpty()) {
            from.withoutEffect("sslType is NONE", "sslConfiguration");
            if (properties.containsKey("sslCipherSuite")) {
                from.report(Kind.TLS, "uses TLS with the JVM's key stores. The new server's JVM may lack their "
                        + "certificates. Set sslKeyStore and sslTrustStore, or the new server's javax.net.ssl "
                        + "properties");
            } else if (!properties.containsKey("ccdtURL")) {
                dropUnusedTlsSettings(from, properties);
            }
            return;
        }
        Optional<Security.Ssl> found = configuration(from, properties);
        if (!properties.containsKey("ccdtURL") && !properties.containsKey("sslCipherSuite")) {
            properties.put("sslCipherSuite", cipher(from, found.map(Security.Ssl::ciphers).orElse(List.of())));
        }
        found.ifPresent(ssl -> {
            ssl.keyStore().ifPresent(store -> store("sslKeyStore", store, properties, secrets));
            ssl.trustStore().ifPresent(store -> store("sslTrustStore", store, properties, secrets));
            if (!ssl.keyAlias().isEmpty() && ssl.keyStore().isPresent()) {
                properties.put("sslKeyAlias", ssl.keyAlias());
            }
            from.report(Kind.TLS, "uses SSL configuration " + ssl.alias() + ". Its key stores are not copied. Copy "
                    + "them to the new server and fill in their paths and passwords in secrets.env. Its protocol, "
                    + "trust manager and key manager are replaced by the JVM's");
        });
    }

    /** Without a peer name, any trusted certificate passes for the queue manager's, of which check warns. */
    void peerName(String jndiName, Attributes from, Map<String, String> properties, Map<String, Placeholder> secrets) {
        boolean restricted = Stream.of("sslPeerName", "ccdtURL")
                .anyMatch(name -> properties.containsKey(name) || secrets.containsKey(name));
        if (properties.containsKey("sslCipherSuite") && !restricted) {
            Placeholder peer = placeholder(jndiName + "_sslPeerName",
                    "distinguished name in the queue manager's certificate, such as CN=QM1, for " + from.subject());
            secrets.put("sslPeerName", peer);
            from.reportVariable(Kind.TLS, "has no peer name. Any trusted certificate could pass for the queue "
                    + "manager's. Fill in " + peer.variable() + " in secrets.env");
        }
    }

    /** The adapter refuses TLS settings that it cannot enforce. */
    private static void dropUnusedTlsSettings(Attributes from, Map<String, String> properties) {
        properties.keySet().stream().filter(name -> name.startsWith("ssl")).toList().forEach(name ->
                from.report(Kind.TLS, "has " + name + "=" + properties.remove(name) + ", but TLS is off. It "
                        + "connects in clear text as it did in WebSphere. To use TLS, set that and sslCipherSuite"));
    }

    private Optional<Security.Ssl> configuration(Attributes from, Map<String, String> properties) {
        String wanted;
        Optional<Security.Ssl> found;
        if (from.takeIf("sslType", "CENTRAL")) {
            from.withoutEffect("sslType is CENTRAL", "sslConfiguration");
            String[] first = properties.getOrDefault("connectionNameList", properties.getOrDefault("hostName", "")
                    + "(" + properties.getOrDefault("port", "1414")).split(",", -1)[0].split("[()]", -1);
            wanted = "sslType=CENTRAL";
            found = security.central(server, first[0].strip(), first.length > 1 ? first[1].strip() : "1414");
        } else {
            from.takeIf("sslType", "SPECIFIC");
            wanted = "sslConfiguration=" + from.peek("sslConfiguration");
            found = security.named(server, from.take("sslConfiguration"));
        }
        if (found.isEmpty()) {
            from.report(Kind.NO_EQUIVALENT, "has " + wanted + ", but security.xml has no such SSL configuration. TLS "
                    + "stays on, with the JVM's key stores. Set sslKeyStore and sslTrustStore. See "
                    + "docs/reference/migration.md");
        }
        return found;
    }

    private static String cipher(Attributes from, List<String> enabled) {
        // IBM's JDK spells the standard TLS_ names with SSL_
        String cipher = enabled.isEmpty() ? ANY_CIPHER : enabled.get(0).replaceFirst("^SSL_(?=.*_AES_)", "TLS_");
        if (enabled.size() != 1) {
            from.report(Kind.TLS, "has " + (enabled.isEmpty() ? "no cipher suite" : "the cipher suites " + enabled)
                    + " and gets sslCipherSuite=" + cipher + ". A channel that demands another cipher refuses the "
                    + "connection. If the channel's SSLCIPH names one cipher, set that");
        }
        return cipher;
    }

    private void store(String property, Security.Store store, Map<String, String> properties,
                       Map<String, Placeholder> secrets) {
        String which = store.name() + " (" + store.location() + ")";
        secrets.put(property, placeholder(store.name() + "_FILE", "absolute path of your copy of " + which));
        secrets.put(property + "Password", placeholder(store.name() + "_PASSWORD", "password of " + which));
        if (!store.type().isEmpty()) {
            properties.put(property + "Type", store.type());
        }
    }
}

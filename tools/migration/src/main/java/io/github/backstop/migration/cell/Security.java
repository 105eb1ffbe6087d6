// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.archive.XmlElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The user ids and SSL configurations of security.xml. Its passwords are never decoded or kept. */
public final class Security {
    /** A key store or trust store, with the location that it has on WebSphere's host. */
    public record Store(String name, String location, String type) { }

    /** An SSL configuration. Without enabled ciphers, WebSphere chooses them by security level. */
    public record Ssl(String alias, List<String> ciphers, String keyAlias, Optional<Store> keyStore,
                      Optional<Store> trustStore) { }

    private record Scoped(String scope, Ssl ssl, String keyAlias, String endpoints) { }

    private final Map<String, String> users = new HashMap<>();
    private final List<Scoped> configurations = new ArrayList<>();
    private final List<Scoped> outbound = new ArrayList<>();
    private final List<Scoped> dynamic = new ArrayList<>();

    Security() { }

    Security(Map<String, String> usersByAlias) {
        users.putAll(usersByAlias);
    }

    Security(XmlElement root) {
        root.descendants("authDataEntries").forEach(entry -> users.put(entry.get("alias"), entry.get("userId")));
        Map<String, String> scopes = new HashMap<>();
        root.descendants("managementScopes").forEach(scope -> scopes.put(scope.get("xmi:id"),
                scope.get("scopeName").replaceFirst("^\\(cell\\):[^:]*:?", "")));
        Map<String, Store> stores = new HashMap<>();
        root.descendants("keyStores").forEach(store -> stores.put(store.get("xmi:id"),
                new Store(store.get("name"), store.get("location"), store.get("type"))));
        Map<String, Ssl> byId = new HashMap<>();
        root.descendants("repertoire").forEach(entry -> entry.children("setting").forEach(setting -> {
            Ssl ssl = new Ssl(entry.get("alias"), Stream.of(setting.get("enabledCiphers").split("[\\s,]+", -1))
                    .filter(cipher -> !cipher.isEmpty()).toList(), setting.get("clientKeyAlias"),
                    Optional.ofNullable(stores.get(setting.get("keyStore"))),
                    Optional.ofNullable(stores.get(setting.get("trustStore"))));
            byId.put(entry.get("xmi:id"), ssl);
            configurations.add(new Scoped(scopes.getOrDefault(entry.get("managementScope"), ""), ssl, "", ""));
        }));
        Function<XmlElement, Scoped> selection = entry -> new Scoped(
                scopes.getOrDefault(entry.get("managementScope"), ""), byId.get(entry.get("sslConfig")),
                entry.get("certificateAlias"), entry.get("dynamicSelectionInfo"));
        root.descendants("sslConfigGroups").filter(group -> group.get("direction").equals("outbound"))
                .map(selection).forEach(outbound::add);
        root.descendants("dynamicSSLConfigSelections").map(selection).forEach(dynamic::add);
    }

    /** Returns the user id of an authentication alias. */
    public Optional<String> user(String alias) {
        return Optional.ofNullable(users.get(alias)).filter(user -> !user.isEmpty());
    }

    /** Returns the SSL configuration of that name. Each node may have its own. */
    public Optional<Ssl> named(ServerConfig server, String alias) {
        return narrowest(server, configurations.stream().filter(entry -> entry.ssl().alias().equals(alias)));
    }

    /** Returns the centrally managed configuration: that of the endpoint, or else that of the server's scope. */
    public Optional<Ssl> central(ServerConfig server, String host, String port) {
        return narrowest(server, dynamic.stream().filter(entry -> Stream.of(entry.endpoints().split("\\|", -1))
                .map(endpoint -> endpoint.split(",", -1))
                .anyMatch(parts -> parts.length == 3 && parts[0].strip().matches("(?i)\\*|.*MQ.*|JMS")
                        && matches(parts[1].strip(), host) && matches(parts[2].strip(), port))))
                .or(() -> narrowest(server, outbound.stream()));
    }

    private static boolean matches(String pattern, String value) {
        return pattern.startsWith("*") ? value.endsWith(pattern.substring(1)) : pattern.equalsIgnoreCase(value);
    }

    private static Optional<Ssl> narrowest(ServerConfig server, Stream<Scoped> candidates) {
        String node = "(node):" + server.node();
        List<String> scopes = List.of(node + ":(server):" + server.name(), "(cluster):" + server.cluster(), node, "");
        return candidates.filter(entry -> entry.ssl() != null && scopes.contains(entry.scope()))
                .min(Comparator.comparingInt(entry -> scopes.indexOf(entry.scope())))
                .map(entry -> entry.keyAlias().isEmpty() ? entry.ssl() : new Ssl(entry.ssl().alias(),
                        entry.ssl().ciphers(), entry.keyAlias(), entry.ssl().keyStore(), entry.ssl().trustStore()));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.archive.Source;
import io.github.backstop.description.rules.Refusal;
import io.github.backstop.migration.cell.Resource;
import io.github.backstop.migration.plan.Finding.Kind;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The attributes of a resource that are not yet accounted for. Translating an attribute takes it out. Whatever is left
 * at the end becomes a finding, so an attribute that no code knows cannot get lost.
 */
final class Attributes {
    private final String subject;
    private final Source source;
    private final Findings findings;
    private final Map<String, String> remaining;
    private final Map<String, Source> overriddenAt = new HashMap<>();
    private final String jndiName;
    /** What the migration made up itself is no loss, and is never reported as one. */
    private final Map<String, String> assumed;

    Attributes(String subject, Source source, Map<String, String> values, Findings findings) {
        this.subject = subject;
        this.source = source;
        this.findings = findings;
        remaining = new LinkedHashMap<>(values);
        jndiName = peek("jndiName");
        assumed = findings.areResourcesAssumed() ? values : Map.of();
    }

    static Attributes of(String type, Resource resource, Findings findings) {
        Attributes attributes = new Attributes(type + " " + resource.jndiName(), resource.source(), resource.values(),
                findings);
        attributes.take("jndiName");
        if (resource.isActivationSpec()) {
            attributes.take("name"); // the port's
        }
        attributes.drop("name", "description", "category", "providerType");
        return attributes;
    }

    String subject() {
        return subject;
    }

    /** Returns the remaining names that have the prefix. */
    List<String> names(String prefix) {
        return remaining.keySet().stream().filter(name -> name.startsWith(prefix)).toList();
    }

    /** Returns a value, or an empty string, without accounting for it. */
    String peek(String name) {
        return remaining.getOrDefault(name, "");
    }

    /** Takes the first of these names that has a value, and those that repeat it. The caller must carry it over. */
    String take(String... names) {
        String value = Stream.of(names).map(this::peek).filter(one -> !one.isEmpty()).findFirst().orElse("");
        Stream.of(names).forEach(name -> remaining.remove(name, value));
        return value;
    }

    /** Accounts for an attribute if it has one of these values, and returns whether it had. */
    boolean takeIf(String name, String... values) {
        return Stream.of(values).anyMatch(peek(name)::equalsIgnoreCase) && remaining.remove(name) != null;
    }

    /** Sets a value that WebSphere prefers to the resource's own. */
    void override(String name, String value, String by) {
        if (!value.isEmpty() && !value.equals(peek(name))) {
            withoutEffect("overridden by " + by, name);
            remaining.put(name, value);
        }
    }

    /** Sets a value that comes from another file, which a finding must then name. */
    void override(String name, String value, String by, Source at) {
        override(name, value, by);
        overriddenAt.put(name, at);
    }

    void setDefault(String name, String value) {
        remaining.putIfAbsent(name, value);
    }

    /** Accounts for labels and for WebSphere's internals. They need no decision, so the report omits them. */
    void drop(String... names) {
        Stream.of(names).forEach(remaining::remove);
    }

    /** Lists attributes in the report that have no effect on messaging in WebSphere either. */
    void withoutEffect(String reason, String... names) {
        Stream.of(names).forEach(name -> remaining.remove(name, assumed.get(name)));
        List<String> present = Stream.of(names).filter(remaining::containsKey).map(name -> name + "=" + take(name))
                .toList();
        if (!present.isEmpty()) {
            findings.remark(subject + ": " + String.join(", ", present) + " (" + reason + ")");
        }
    }

    void report(Kind kind, String text) {
        findings.add(jndiName, new Finding(kind, source, subject + " " + text));
    }

    /** For a variable that secrets.env asks for by itself. */
    void reportVariable(Kind kind, String text) {
        findings.add(jndiName, Finding.routine(kind, source, subject + " " + text));
    }

    void reportRefusals(List<Refusal> refusals) {
        refusals.forEach(refusal -> report(Kind.VALUE_NOT_ALLOWED, "has " + refusal + ". It cannot be used like that. "
                + "Correct the value, and migrate again"));
    }

    void reportRemaining() {
        reportRemaining("Look for an equivalent in docs/reference/properties.md");
    }

    void reportRemaining(String usualRemedy) {
        assumed.forEach(remaining::remove);
        remaining.forEach((name, value) -> findings.add(jndiName, new Finding(Kind.NO_EQUIVALENT,
                overriddenAt.getOrDefault(name, source), subject + " has " + name + "=" + value
                        + ", which is not carried over. " + remedy(name, usualRemedy))));
    }

    private static String remedy(String name, String usual) {
        if (name.matches("(connection|session|thread)Pool\\..*")) {
            return "Tune the new server's pool if you need it";
        } else if (name.matches("sslCRL|sslCertStores")) {
            return "Revoked certificates are accepted until you turn on the JVM's checks, see "
                    + "docs/reference/connections.md";
        } else if (name.startsWith("clientReconnect")) {
            return "Ports and pools reconnect by themselves, see recoveryRetries";
        } else if (name.matches("(?i)(SERVER.SESSION.POOL|MQJMS.?POOLING|poolTimeout).*")) {
            return "A port keeps its sessions and its connection for as long as it runs";
        }
        return usual;
    }
}

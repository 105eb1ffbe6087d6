// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.Change;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The elements that are carried over or harmless, in each place that describes a message-driven bean. Any other rules
 * out a clean verdict. Each is a path from that place, and {@code **} stands for everything below.
 */
enum KnownElements {
    /** A bean in ejb-jar.xml. The copy keeps this file, so what does not concern the adapter stays in force. */
    STANDARD_BEAN(Shared.LABELS, Shared.ACTIVATION, Shared.DESTINATION,
            "ejb-class messaging-type message-destination-link message-selector acknowledge-mode",
            "message-driven-destination/(destination-type|subscription-durability)",
            // ReferenceReader and DefinedResources judge these
            "(resource|resource-env|message-destination)-ref** jms-destination** (jms-)?connection-factory**",
            "administered-object**",
            "transaction-type timeout-method** timer** around-(invoke|timeout)** post-construct** pre-destroy**",
            "env-entry** (ejb|ejb-local|service|persistence-context|persistence-unit|security-role)-ref**",
            "security-identity** data-source** mail-session** context-service**",
            "managed-(executor|scheduled-executor|thread-factory)**"),

    /** A bean in WebSphere's bindings. ReferenceReader reports those that only Liberty reads. */
    IBM_BINDING("listener-port jca-adapter enterpriseBean (ejb|resource|resource-env|message-destination)-ref**",
            "\\w+RefBindings** env-entry data-source**"),

    /** A bean in WebSphere's extensions. ModuleSettingsReader carries over or reports those that are not tuning. */
    IBM_EXTENSION("enterpriseBean (local|global)-?[tT]ran(saction)?** resource-ref resourceRefExtensions**",
            "run-?[aA]s[\\w-]*** bean-?[cC]ache start-at-app-start structure internationalization"),

    /** A bean in GlassFish's or JBoss's descriptor. The copy replaces those, so little is harmless. */
    SERVER_BEAN(Shared.LABELS, "(mdb-resource-adapter/)?" + Shared.ACTIVATION, Shared.DESTINATION,
            "ejb-class messaging-type (destination-)?jndi-name mdb-connection-factory/jndi-name",
            "mdb-resource-adapter/resource-adapter-mid resource-adapter-name",
            "jms-durable-subscription-name mdb-(subscription|client)-id bean-pool/max-pool-size",
            "(resource|resource-env|message-destination)-ref/(description|[\\w-]+-(ref-name|type)|(jndi|lookup)-name)",
            // these tune the number of idle instances and calls between beans
            "bean-pool/(steady-pool-size|resize-quantity|pool-idle-timeout-in-seconds|max-wait-time-in-millis)",
            "pass-by-reference gen-classes**"),

    /** The rest of those descriptors, apart from what names a bean. Only the logical destinations affect messaging. */
    SERVER_MODULE(Shared.LABELS, "(enterprise-beans|assembly-descriptor)/message-destination**",
            "enterprise-beans/(name|unique-id|pm-descriptors|cmp-resource|webservice-[\\w-]+)**",
            "security-role-mapping** assembly-descriptor/security-role** security-domain unauthenticated-principal",
            "module-name distinct-name compatibility disable-nonportable-jndi-names keep-state version-identifier");

    private static final class Shared {
        static final String LABELS = "ejb-name description display-name (small-|large-)?icon**";
        static final String ACTIVATION = "activation-config/(description|activation-config-property"
                + "/activation-config-property-(name|value))";
        static final String DESTINATION = "mapped-name message-destination-type";
    }

    private final Pattern paths;

    KnownElements(String... lists) {
        paths = Pattern.compile((String.join(" ", lists) + " ").replace("** ", "(/.*)? ").strip().replace(' ', '|'));
    }

    /** Returns a change for each unknown element. It quotes no value, because that could be a password. */
    List<Change> check(XmlElement owner, String subject) {
        return check(owner, subject, any -> false);
    }

    /** @param skipped the elements that the caller accounts for */
    List<Change> check(XmlElement owner, String subject, Predicate<XmlElement> skipped) {
        return unknown(owner, "", skipped).map(path -> notCarriedOver(owner, path, subject)).toList();
    }

    static Change notCarriedOver(XmlElement at, String path, String subject) {
        return new Change(at.source().file(), "has " + path + " for " + subject + ", which is not carried over. If it "
                + "matters, set its equivalent on the new server").whenCalled();
    }

    @SuppressWarnings("JdkObsolete") // hitEnd tells whether a longer path could match
    private Stream<String> unknown(XmlElement parent, String prefix, Predicate<XmlElement> skipped) {
        return parent.children().stream().filter(skipped.negate()).flatMap(child -> {
            String path = prefix + child.name();
            Matcher below = paths.matcher(path + "/");
            // hitEnd: the element is on the way to a known one
            boolean known = paths.matcher(path).matches() || below.matches() || below.hitEnd();
            return known ? unknown(child, path + "/", skipped) : Stream.of(path);
        });
    }
}

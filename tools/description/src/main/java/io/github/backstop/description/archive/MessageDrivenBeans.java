// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.ClassFile;
import io.github.backstop.description.application.DestinationDefinition;
import io.github.backstop.description.application.IbmAdapter;
import io.github.backstop.description.application.JBossDeclarations;
import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.ModuleMessaging;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.PropertyNames;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.port.rules.EssentialProperties;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides which activation settings the message-driven beans of a module had on the old server. */
final class MessageDrivenBeans {
    /** These go to the port's factory, where an expression becomes a variable. */
    private static final String CONNECTION = "hostName|port|channel|queueManager|connectionNameList|user[nN]ame"
            + "|password|ccdtURL";
    /** For a bean of IBM's adapter, so does an expression in one of these. */
    private static final String VARIABLES_OF_ADAPTER = CONNECTION + "|transportType|sslCipherSuite|sslPeerName"
            + "|destination(Lookup)?";
    /** The port's object has these, and overrides the bean on every server. */
    private static final String OF_PORT = CONNECTION + "|destination(Lookup)?|useJNDI|connectionFactoryLookup"
            + "|maxPoolDepth|maxMessages|clientI[dD]|transportType|" + BeanActivation.ADAPTER;
    /** Default values are not written, so they cannot override the bean's. */
    private static final String DEFAULTS = "(?i)|0|false|NonDurable|Auto-acknowledge";
    /** JBoss's activation property for the element messaging-type. */
    private static final String LISTENER_TYPE = "messagingType";
    private static final String JMS_LISTENER = "jakarta.jms.MessageListener";

    /**
     * The settings of a bean.
     *
     * @param properties those in force on the old server
     * @param declared   those that a new server still finds in the copy
     */
    record Settings(Map<String, String> properties, Map<String, String> declared, String mappedName, String link) { }

    private final Map<String, BeanActivation> standard = new TreeMap<>();
    private final Map<String, List<BeanActivation>> ofServers = new TreeMap<>();
    private final Map<String, Map<String, Path>> propertyFiles = new TreeMap<>();
    private final Set<String> otherListeners = new TreeSet<>();
    private final List<Change> changes = new ArrayList<>();
    private final ModuleFiles files;
    private final Origin.Type origin;

    MessageDrivenBeans(ModuleFiles files, Origin.Type origin) {
        this.files = files;
        this.origin = origin;
    }

    void annotation(ClassFile.Declarations type) {
        BeanActivation bean = standard.computeIfAbsent(type.beanName(),
                key -> new BeanActivation(new Source(type.file(), 1)));
        type.activation().forEach(bean::put);
        bean.mappedName = type.mappedName();
        bean.adapter = type.adapter();
        if (type.beanManaged()) {
            bean.transactionType = "Bean";
        }
        if (origin == Origin.Type.ARCHIVE) {
            olderAnnotations(type.jboss(), bean);
        }
        if (origin.mayBeJBoss()) {
            type.wildFlyAnnotations().forEach(name -> changes.add(new Change(TargetServer.WILDFLY.others(), type.file(),
                    "has @" + name + ", which only WildFly reads. If it matters, set its equivalent on the port")
                    .whenCalled()));
        } else if (origin == Origin.Type.CELL
                && type.activation().values().stream().anyMatch(value -> value.contains("${"))) {
            changes.add(new Change(TargetServer.WILDFLY.others(), type.file(), "has an expression in an activation "
                    + "property, which is written for WildFly. Write its value, or remove the property if the port "
                    + "has that"));
        }
    }

    /** Every server whose configuration can be the input has ignored these. */
    private void olderAnnotations(JBossDeclarations jboss, BeanActivation bean) {
        if (bean.namedAdapter().isEmpty()) {
            bean.adapter = jboss.olderAdapter();
        }
        if (jboss.olderPool()) {
            change(bean, "has @PoolClass, which no new server reads. If its size matters, as it does for the order of "
                    + "messages, set maximumSessions on the port");
        }
    }

    void descriptor(XmlElement ejbJar) {
        ejbJar.descendants("message-driven").forEach(bean -> {
            standard.computeIfAbsent(bean.textOf("ejb-name"), key -> new BeanActivation(bean.source())).read(bean);
            check(KnownElements.STANDARD_BEAN, bean, bean.textOf("ejb-name"));
        });
    }

    void check(KnownElements known, XmlElement entry, String bean) {
        changes.addAll(known.check(entry, "bean " + bean));
    }

    /** Call it after the annotations and the standard descriptor. */
    void serverDescriptors(ReferenceReader references) throws UnreadableInputException {
        standard.forEach((name, bean) -> {
            String listener = BeanActivation.first(bean.listener, files.listeners.getOrDefault(name, ""));
            if (!listener.isEmpty() && !listener.endsWith(".jms.MessageListener")) {
                otherListeners.add(name);
                change(bean, "has bean " + name + ", which listens to " + listener + " and not to JMS, so it gets no "
                        + "port. Install and bind its own resource adapter on the new server");
            }
        });
        standard.keySet().removeAll(otherListeners);
        ofServers.putAll(new ServerDescriptors(references, standard, otherListeners, changes)
                .read(files, origin));
        ofServers.forEach((name, all) -> standard.putIfAbsent(name, new BeanActivation(all.get(0).source)));
    }

    /** Returns the names of the JMS listeners. */
    Set<String> names() {
        return standard.keySet();
    }

    Set<String> otherListeners() {
        return otherListeners;
    }

    List<Change> changes() {
        return changes;
    }

    /** See {@link ModuleMessaging#propertyFiles}. */
    Map<String, Map<String, Path>> propertyFiles() {
        return propertyFiles;
    }

    /** @param ibmBinding the file that binds the bean for WebSphere, if any does */
    Settings settings(String name, Optional<Path> ibmBinding) {
        BeanActivation own = standard.getOrDefault(name, new BeanActivation(files.source));
        List<BeanActivation> candidates = new ArrayList<>(ofServers.getOrDefault(name, List.of()));
        boolean webSphere = ibmBinding.isPresent() && origin != Origin.Type.WILDFLY;
        BeanActivation taken = webSphere || candidates.isEmpty()
                ? new BeanActivation(ibmBinding.map(file -> new Source(file, 1)).orElse(own.source))
                : candidates.remove(0);
        Map<String, String> properties = taken.over(own.over(Map.of()));
        String adapter = BeanActivation.first(taken.adapter, own.adapter);
        Map<String, Path> places = new HashMap<>(origin == Origin.Type.ARCHIVE && !webSphere ? own.files : Map.of());
        places.putAll(taken.files);
        propertyFiles.put(name, places);
        reportOverrides(name, own, taken);
        reportNearMisses(name, own, properties);
        candidates.forEach(other -> reportDisagreement(name, own, taken, other));
        if (origin != Origin.Type.CELL && isSame(properties.getOrDefault(LISTENER_TYPE, ""), JMS_LISTENER)) {
            properties.remove(LISTENER_TYPE);
        }
        if (origin == Origin.Type.WILDFLY && !adapter.isEmpty()) {
            properties.put(BeanActivation.ADAPTER, adapter);
        } else if (origin == Origin.Type.ARCHIVE) {
            properties.remove(BeanActivation.ADAPTER);
            String named = BeanActivation.first(taken.namedAdapter(), own.namedAdapter());
            boolean ibm = !webSphere && IbmAdapter.isNamed(named, properties);
            if (ibm) {
                properties.put(BeanActivation.ADAPTER, named);
            }
            reportExpressions(name, taken, ibm ? VARIABLES_OF_ADAPTER : CONNECTION);
            Stream.of(own, taken).forEach(one -> reportType(name, one, properties));
            Stream.concat(Stream.of(taken).filter(any -> !ibm), candidates.stream())
                    .forEach(one -> reportAdapter(name, one));
            if (taken.adapter.isEmpty() && !webSphere && !ibm) {
                reportAdapter(name, own);
            }
        }
        return new Settings(properties, own.properties, BeanActivation.first(taken.mappedName, own.mappedName),
                own.link);
    }

    /** The adapter sees the names in an annotation, but not those in a descriptor. */
    private void reportNearMisses(String name, BeanActivation own, Map<String, String> inForce) {
        own.properties.forEach((typed, value) -> {
            Path file = own.files.get(typed);
            Optional<String> meant = PropertyNames.meantBy(typed).filter(EssentialProperties::contains)
                    .filter(right -> !inForce.containsKey(right));
            if (meant.isPresent() && !value.isBlank() && file.toString().endsWith(".class")) {
                // the other servers ignore case
                changes.add(new Change(typed.equalsIgnoreCase(meant.get()) ? Set.of(TargetServer.WILDFLY)
                        : TargetServer.ALL, file, "has " + typed + " in bean " + name + ", but the adapter refuses a "
                        + "misspelt " + meant.get() + ". Rename or remove it"));
            }
        });
    }

    private void reportOverrides(String name, BeanActivation own, BeanActivation taken) {
        String destination = own.properties.getOrDefault("destination", taken.mappedName);
        // GlassFish ignores its jndi-name beside that property, but JBoss may not have
        if (taken.source.file().endsWith("jboss.xml") && !taken.mappedName.isEmpty()
                && !isSame(destination, taken.mappedName)) {
            change(taken, "names " + taken.mappedName + " for bean " + name + ", whose own destination " + destination
                    + " is taken. Make them agree");
        }
        taken.properties.forEach((property, value) -> {
            if (!property.matches(OF_PORT) && !isSame(value, own.properties.getOrDefault(property, value))) {
                changes.add(new Change(value.matches(DEFAULTS) ? TargetServer.ALL : Set.of(TargetServer.LIBERTY),
                        taken.source.file(), "overrides " + property + " of bean " + name + ", but the new server "
                        + "would use the value in " + own.files.get(property) + ". Change it there").whenCalled());
            }
        });
    }

    private void reportDisagreement(String name, BeanActivation own, BeanActivation taken, BeanActivation other) {
        Map<String, String> first = taken.over(own.over(Map.of()));
        Map<String, String> second = other.over(own.over(Map.of()));
        Set<String> different = new TreeSet<>(first.keySet());
        different.addAll(second.keySet());
        different.removeIf(key -> isSame(first.getOrDefault(key, ""), second.getOrDefault(key, "")));
        if (!taken.mappedName.isEmpty() && !other.mappedName.isEmpty() && !isSame(taken.mappedName, other.mappedName)) {
            different.add("destination");
        }
        if (!different.isEmpty()) {
            change(other, "disagrees about " + different + " of bean " + name + " with "
                    + taken.source.file().getFileName() + ", which is taken. Remove the descriptor that the old server "
                    + "did not read");
        }
    }

    /** @param variables the properties whose expressions become variables */
    private void reportExpressions(String name, BeanActivation bean, String variables) {
        Stream.concat(bean.properties.keySet().stream()
                        .filter(key -> bean.properties.get(key).contains("${") && !key.matches(variables)),
                Stream.of("max-pool-size").filter(any -> bean.hasUnreadablePoolSize()))
                .forEach(key -> change(bean, "has an expression in " + key + " of bean " + name + ", which only the "
                        + "old server could expand. Write its value"));
    }

    private void reportType(String name, BeanActivation bean, Map<String, String> properties) {
        if (!bean.destinationType.matches("|.*\\.jms\\.Destination")
                && !isSame(bean.destinationType, properties.getOrDefault(BeanActivation.TYPE, ""))) {
            change(bean, "gives bean " + name + " the message-destination-type " + bean.destinationType
                    + ", which is not its destinationType. Make them agree");
        }
    }

    private void reportAdapter(String name, BeanActivation bean) {
        String adapter = bean.namedAdapter();
        if (!adapter.isEmpty() && !DestinationDefinition.isMqAdapter(adapter)) {
            change(bean, "binds bean " + name + " to the adapter " + adapter + ", which may be another provider's. In "
                    + "the copy it reads from IBM MQ. Move its senders too, or see docs/reference/other-providers.md");
        }
    }

    /** Servers and editions spell JNDI names and JMS types differently. */
    private static boolean isSame(String one, String other) {
        return Stream.of(one, other).map(value -> JndiNames.plain(value).replaceFirst("^javax\\.", "jakarta."))
                .distinct().count() == 1;
    }

    private void change(BeanActivation at, String text) {
        changes.add(new Change(at.source.file(), text).whenCalled());
    }
}

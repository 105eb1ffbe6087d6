// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import io.github.backstop.common.property.AllowedValues;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyTable;
import io.github.backstop.connector.DestinationProperties;
import io.github.backstop.description.file.Shape.Content;
import io.github.backstop.description.file.Shape.Fields;
import io.github.backstop.description.file.Shape.Named;
import io.github.backstop.description.file.Shape.Value;
import io.github.backstop.description.file.Shape.Values;
import io.github.backstop.description.model.Variables;
import io.github.backstop.port.config.PortProperties;
import io.github.backstop.ra.config.AdapterProperties;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The keys of format 1. Files of this format are stored by users, so a key may be added but never changed. */
final class Format {
    static final String NUMBER = "1";
    static final PropertyTable FACTORY_PROPERTIES = AdapterProperties.CONNECTION.and(AdapterProperties.FACTORY_ONLY)
            .without(PropertyTable.of(AdapterProperties.QUEUE_MANAGER));
    static final PropertyTable PORT_PROPERTIES = AdapterProperties.PORT_OBJECT
            .without(PropertyTable.of(PortProperties.LISTENER_PORT,
                    AdapterProperties.PORT_OBJECT.find("otherProperties").orElseThrow()));

    private static final AllowedValues<String> NAME = new AllowedValues<>(
            name -> !name.isBlank() && name.equals(name.strip()) && !name.matches("(?s)<<|.*(\\$\\{|\\p{Cc}).*"),
            "a name without ${, control characters or spaces at its ends");
    private static final AllowedValues<String> SECONDS = matching("\\d{1,9}", "a number of seconds, or 0 for none");
    private static final AllowedValues<String> BOOLEAN = matching("(?i)true|false", "true or false");

    private static final Value POOL_NAME = text("name", "Name of the pool. Recovery depends on it, so it must never "
            + "change. Default: the JNDI name with _pool.", matching("[\\w.-]+", "letters, digits and . _ -"));
    private static final Value POOL_SIZE = text("poolSize", "Most connections in the pool. Default: the server's.",
            new AllowedValues<>(size -> size.matches("[1-9]\\d{0,9}") && Long.parseLong(size) <= Integer.MAX_VALUE,
                    "a number from 1"));
    private static final Shape ACTIVATION = new Fields("Activation properties.", of(AdapterProperties.ACTIVATION_SPEC
            .without(PropertyTable.of(PortProperties.LISTENER_PORT, AdapterProperties.LISTENER_PORT_JNDI))), List.of());
    private static final Shape REFERENCES = new Named("The JNDI name that each reference is bound to.", NAME,
            text("reference", "A JNDI name.", NAME));
    private static final Shape ENVIRONMENT = new Named("The value of each env-entry.", NAME,
            value("value", "Its value.", Content.ENTRY));

    private static final Shape SERVER = fields("The application server's own settings.", PropertyTable.of(), List.of(),
            text("edition", "The API packages that the server has. Default: jakarta.", oneOf("jakarta", "javax")),
            text("transactionTimeout", "Seconds until a transaction is rolled back.", SECONDS),
            Map.entry("properties", new Named("System properties.", matching("[\\w.-]+", "letters, digits and . _ -"),
                    value("value", "Its value.", Content.TEXT))),
            Map.entry("jndiStrings", new Named("Strings to bind, by JNDI name.",
                    matching("[\\w./-]+", "letters, digits and . _ - /"), value("value", "Its value.", Content.TEXT))));

    private static final Shape FACTORY = fields("A connection factory with its pool.", FACTORY_PROPERTIES, List.of(),
            text("type", "Its interface. Default: ConnectionFactory.",
                    oneOf("ConnectionFactory", "QueueConnectionFactory", "TopicConnectionFactory")),
            value("queueManager", "A name from queueManagers, whose properties it gets.", Content.VARIABLES),
            POOL_NAME, POOL_SIZE,
            text("transactionSupport", "How an application's sessions join its transaction. Default: XATransaction.",
                    oneOf("XATransaction", "LocalTransaction", "NoTransaction")),
            text("securityApplication", "Whether WildFly keeps apart the connections of the users that applications "
                    + "pass.", BOOLEAN));

    private static final Shape DESTINATION = fields("A queue, or a topic if it has baseTopicName.",
            DestinationProperties.QUEUE.and(DestinationProperties.TOPIC.without(DestinationProperties.QUEUE))
                    .without(PropertyTable.of(DestinationProperties.DESTINATION_NAME)), List.of());

    private static final Shape PORT = fields("A listener port.", PORT_PROPERTIES, List.of(),
            text("jndiName", "What a bean names in listenerPortJndi. Default: lp/ and the port's name.", NAME),
            Map.entry("activation", ACTIVATION),
            Map.entry("activationSpecs", new Values(text("activationSpecs", "Ids of Liberty's activation "
                    + "specifications, for beans of applications that this file does not have.", NAME))));

    private static final Shape DATA_SOURCE = fields("A data source with its pool.", PropertyTable.of(),
            List.of("class", "drivers"),
            text("class", "The driver's XADataSource or ConnectionPoolDataSource.",
                    matching("\\w[\\w.]*", "the name of a class")),
            Map.entry("drivers", new Values(text("drivers", "Paths of the driver's jars.", NAME))),
            POOL_NAME, POOL_SIZE,
            text("xa", "Whether class is an XADataSource. Default: true.", BOOLEAN),
            text("isolation", "The isolation level. Default: the server's.", oneOf("TRANSACTION_READ_UNCOMMITTED",
                    "TRANSACTION_READ_COMMITTED", "TRANSACTION_REPEATABLE_READ", "TRANSACTION_SERIALIZABLE")),
            Map.entry("properties", new Named("Properties of the driver's class, with user and password.",
                    matching("[A-Za-z]\\w*", "letters, digits and _"),
                    value("value", "Its value.", Content.VARIABLES))));

    private static final Shape BEAN = fields("An enterprise bean.", PropertyTable.of(), List.of(),
            text("port", "A name from ports.", NAME),
            Map.entry("activation", ACTIVATION), Map.entry("references", REFERENCES),
            Map.entry("environment", ENVIRONMENT),
            text("transactionTimeout", "The bean's own transaction timeout.", SECONDS));

    private static final Shape MODULE = fields("An EJB or web module.", PropertyTable.of(), List.of(),
            Map.entry("beans", new Named("Its beans, by ejb-name.", NAME, BEAN)),
            Map.entry("references", REFERENCES), Map.entry("environment", ENVIRONMENT));

    private static final Shape APPLICATION = fields("An application.", PropertyTable.of(), List.of(),
            text("archive", "Path of your own build. One for javax is converted at each release.", NAME),
            text("origin", "The server whose descriptors in the archive count.",
                    oneOf("websphere", "liberty", "wildfly")),
            Map.entry("modules", new Named("Its modules, by their paths in the archive.", new AllowedValues<>(
                    path -> NAME.contains(path) && !path.matches("[/\\\\].*|(.*[/\\\\])?\\.\\.([/\\\\].*)?"),
                    "a path within the archive"), MODULE)));

    static final Shape ROOT = fields("One production server.", PropertyTable.of(), List.of("format"),
            text("format", "The version of this file's format.", oneOf(NUMBER)),
            Map.entry("server", SERVER),
            Map.entry("adapter", fields("The resource adapter's own properties.", AdapterProperties.RESOURCE_ADAPTER,
                    List.of())),
            Map.entry("queueManagers", new Named("Queue managers, by name.", new AllowedValues<>(
                    name -> AdapterProperties.QUEUE_MANAGER.allowed().contains(name) || !Variables.in(name).isEmpty(),
                    AdapterProperties.QUEUE_MANAGER.allowed().text()),
                    fields("How its factories connect.", FACTORY_PROPERTIES, List.of()))),
            Map.entry("factories", new Named("Connection factories, by JNDI name.", NAME, FACTORY)),
            Map.entry("destinations", new Named("Queues and topics, by JNDI name.", NAME, DESTINATION)),
            Map.entry("ports", new Named("Listener ports, by name.", NAME, PORT)),
            Map.entry("dataSources", new Named("Data sources, by JNDI name.", NAME, DATA_SOURCE)),
            Map.entry("applications", new Named("Applications, by their names on the server.", new AllowedValues<>(
                    name -> NAME.contains(name) && name.matches("(?i)[^/\\\\]+\\.(ear|jar|war)"),
                    "a name that ends with .ear, .jar or .war, without a directory"), APPLICATION)),
            Map.entry("console", fields("Backstop's console.", PropertyTable.of(), List.of(),
                    value("operatorPassword", "Password of the user operator. Without it there is no such user.",
                            Content.VARIABLES))));

    private Format() { }

    /** @param own each is a {@link Value}, or an entry with the key and the shape */
    private static Fields fields(String meaning, PropertyTable properties, List<String> required, Object... own) {
        Map<String, Shape> fields = new LinkedHashMap<>();
        for (Object field : own) {
            if (field instanceof Map.Entry<?, ?> entry) {
                fields.put((String) entry.getKey(), (Shape) entry.getValue());
            } else {
                fields.put(((Value) field).definition().name(), (Value) field);
            }
        }
        fields.putAll(of(properties));
        return new Fields(meaning, fields, required);
    }

    private static Map<String, Shape> of(PropertyTable table) {
        Map<String, Shape> fields = new LinkedHashMap<>();
        table.forEach(property -> fields.put(property.name(),
                new Value(property, property.name().endsWith("Lookup") ? Content.TEXT : Content.VARIABLES)));
        return fields;
    }

    private static Value text(String name, String meaning, AllowedValues<String> allowed) {
        return new Value(PropertyDefinition.of(name, String.class, null, meaning).withAllowed(allowed), Content.TEXT);
    }

    private static Value value(String name, String meaning, Content content) {
        return new Value(PropertyDefinition.of(name, String.class, null, meaning), content);
    }

    private static AllowedValues<String> matching(String pattern, String text) {
        return new AllowedValues<>(Pattern.compile(pattern).asMatchPredicate(), text);
    }

    private static AllowedValues<String> oneOf(String... choices) {
        return new AllowedValues<>(List.of(choices)::contains, String.join(" or ", choices));
    }
}

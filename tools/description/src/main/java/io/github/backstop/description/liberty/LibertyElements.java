// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import io.github.backstop.description.application.Origin.ConfigElement;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.write.Dialect;
import io.github.backstop.description.write.XmlWriter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Each object as elements of Liberty's configuration. {@link FoundObjects} is the way back. A bean's specification is a
 * {@code jmsActivationSpec}: what {@code activationSpec} says of a JMS listener is ignored in silence.
 */
final class LibertyElements {
    static final String ADAPTER = "backstop";
    static final String SERVER = "${server.config.dir}/";
    static final String PROPERTIES = "properties." + ADAPTER;

    // How the names of settings begin. The others are named after their element.
    static final String FEATURE = "feature ";
    static final String JNDI_STRING = "JNDI string ";
    static final String SYSTEM_PROPERTY = "system property ";

    // The properties that are not the adapter's or the driver's
    static final String ID = "id";
    static final String TYPE = "type";
    static final String NAME = "name";
    static final String VALUE = "value";
    static final String POOL_SIZE = "poolSize";
    static final String TRANSACTIONS = "transactionSupport";
    static final String LOCATION = "location";
    static final String CLASS_PROVIDER = "classProviderRef";
    static final String CLASS = "class";
    static final String XA = "xa";
    static final String DRIVERS = "drivers";
    static final String ISOLATION = "isolation";

    static final String XA_TYPE = "javax.sql.XADataSource";
    /** How the type of a destination begins that can be cast to IBM's classes. */
    static final String CASTABLE = "MQ";

    private final ServerObject object;
    private final Map<String, String> rest;

    private LibertyElements(ServerObject object) {
        this.object = object;
        rest = new LinkedHashMap<>(object.properties());
    }

    /** The object's own element is the last. A factory's pool comes before it. */
    static List<ConfigElement> of(ServerObject object) {
        return new LibertyElements(object).elements();
    }

    static boolean isSetting(ServerObject object, String prefix) {
        return object.kind() == Kind.SETTING && object.name().startsWith(prefix);
    }

    static void write(XmlWriter xml, ConfigElement element) {
        if (!element.children().isEmpty()) {
            xml.open(element.name(), element.attributes());
            element.children().forEach(child -> write(xml, child));
            xml.close();
        } else if (element.text().isEmpty()) {
            xml.empty(element.name(), element.attributes());
        } else {
            xml.text(element.name(), element.attributes(), element.text());
        }
    }

    static ConfigElement features(Collection<String> features) {
        return new ConfigElement("featureManager", Map.of(), "",
                features.stream().map(name -> new ConfigElement("feature", Map.of(), name, List.of())).toList());
    }

    static ConfigElement element(String name, Map<String, String> attributes, ConfigElement... children) {
        return new ConfigElement(name, attributes, "", List.of(children));
    }

    /** Takes names and values in turn, and leaves out each empty value. */
    static Map<String, String> attributes(String... pairs) {
        Map<String, String> attributes = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            if (!pairs[i + 1].isEmpty()) {
                attributes.put(pairs[i], pairs[i + 1]);
            }
        }
        return attributes;
    }

    private List<ConfigElement> elements() {
        String name = Dialect.text(object.name());
        return switch (object.kind()) {
            case SETTING -> setting();
            case ADAPTER -> List.of(adapter());
            case FACTORY -> factory(name);
            case DESTINATION -> List.of(destination(name));
            case DATA_SOURCE -> List.of(dataSource(name));
            case PORT -> List.of(element("adminObject", attributes(ID, name, "jndiName", name), properties()));
            case ACTIVATION -> List.of(element("jmsActivationSpec", Map.of(ID, name), properties()));
            case CONSOLE -> List.of(element("enterpriseApplication", Map.of(LOCATION, take(LOCATION))));
            case APPLICATION -> List.of(LibertyApplications.element(object));
            case DRIVER -> throw new IllegalArgumentException("Liberty's data sources have their drivers");
        };
    }

    private List<ConfigElement> setting() {
        if (isSetting(object, SYSTEM_PROPERTY)) {
            return List.of();
        }
        if (isSetting(object, FEATURE)) {
            return List.of(features(List.of(object.name().substring(FEATURE.length()))));
        }
        if (isSetting(object, JNDI_STRING)) {
            // without the quotes, Liberty would bind 42 as a number
            return List.of(element("jndiEntry", attributes("jndiName", object.name().substring(JNDI_STRING.length()),
                    VALUE, '"' + take(VALUE) + '"')));
        }
        return List.of(element(object.name(), new TreeMap<>(rest)));
    }

    private ConfigElement adapter() {
        Map<String, String> attributes = attributes(ID, ADAPTER, LOCATION, take(LOCATION));
        return rest.isEmpty() ? element("resourceAdapter", attributes)
                : element("resourceAdapter", attributes, properties());
    }

    private List<ConfigElement> factory(String jndiName) {
        String pool = take(NAME);
        ConfigElement manager = element("connectionManager", attributes(ID, pool, "maxPoolSize", take(POOL_SIZE)));
        ConfigElement factory = element("jms" + take(TYPE), attributes(ID, id(jndiName), "connectionManagerRef", pool,
                "jndiName", jndiName, TRANSACTIONS, take(TRANSACTIONS)), properties());
        return pool.isEmpty() ? List.of(factory) : List.of(manager, factory);
    }

    private ConfigElement destination(String jndiName) {
        String type = take(TYPE);
        boolean castable = type.startsWith(CASTABLE);
        return element(castable ? "jmsDestination" : "jms" + type, attributes(ID, id(jndiName), "jndiName", jndiName),
                element(PROPERTIES + (castable ? ".Backstop" + type : ""), rest));
    }

    private ConfigElement dataSource(String jndiName) {
        String type = take(XA).equals("true") ? XA_TYPE : "javax.sql.ConnectionPoolDataSource";
        ConfigElement library = new ConfigElement("library", Map.of(), "", paths(take(DRIVERS)).stream()
                .map(jar -> element("file", Map.of(NAME, jar))).toList());
        return element("dataSource", attributes(ID, take(ServerObject.POOL_NAME), "isolationLevel", take(ISOLATION),
                        "jndiName", jndiName, TYPE, type, "validationTimeout", "5s"),
                element("jdbcDriver", attributes(type, take(CLASS)), library),
                element("connectionManager", attributes("maxPoolSize", take(POOL_SIZE))), element("properties", rest));
    }

    /** Splits the property with a data source's jars. */
    static List<String> paths(String drivers) {
        return drivers.isEmpty() ? List.of() : List.of(drivers.split(", "));
    }

    private String id(String jndiName) {
        String own = take(ID);
        return own.isEmpty() ? jndiName : Dialect.text(own);
    }

    /** Must come after each {@link #take}. */
    private ConfigElement properties() {
        return element(PROPERTIES, rest);
    }

    private String take(String property) {
        return Objects.requireNonNullElse(rest.remove(property), "");
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import static io.github.backstop.description.liberty.LibertyConfiguration.last;
import static io.github.backstop.description.liberty.LibertyElements.ADAPTER;
import static io.github.backstop.description.liberty.LibertyElements.ID;
import static io.github.backstop.description.liberty.LibertyElements.LOCATION;
import static io.github.backstop.description.liberty.LibertyElements.PROPERTIES;
import static io.github.backstop.description.liberty.LibertyElements.TYPE;
import static io.github.backstop.description.liberty.LibertyElements.attributes;

import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;

/** The objects in a server's configuration, spelt as {@link LibertyObjects} would spell them. */
final class FoundObjects {
    private static final Pattern APPLICATION = Pattern.compile("application|(ejb|web|enterprise)Application");
    private static final Pattern CONSOLE = Pattern.compile("backstop(-javax)?-(no-rar\\.ear|console\\.war)");
    private static final Set<String> TRIAL_BEANS = Set.of("sample.jar", "billing.jar");
    private static final Set<Kind> OF_AN_ADAPTER = Set.of(Kind.FACTORY, Kind.DESTINATION, Kind.PORT, Kind.ACTIVATION);
    /** What the file can say of these elements. */
    private static final Map<String, Set<String>> SETTINGS = Map.of("executor", Set.of("coreThreads"), "transaction",
            Set.of("recoverOnStartup", "heuristicRetryInterval", "totalTranLifetimeTimeout"));

    private final LibertyConfiguration configuration;
    private final Map<ServerObject.Id, List<Element>> elements = new LinkedHashMap<>();
    private final Map<String, List<Element>> byTagAndId = new LinkedHashMap<>();

    FoundObjects(LibertyConfiguration configuration) {
        this.configuration = configuration;
        for (Element element : configuration.elements()) {
            String id = element.hasAttribute(ID) ? element.getAttribute(ID) : "\n" + byTagAndId.size();
            byTagAndId.computeIfAbsent(element.getTagName() + " " + id, key -> new ArrayList<>()).add(element);
        }
        byTagAndId.values().forEach(merged -> identify(merged).ifPresent(id -> add(id, merged)));
        children(configuration.named("featureManager"), "feature").forEach(feature -> add(key(Kind.SETTING,
                LibertyElements.FEATURE + feature.getTextContent().strip()), List.of(feature)));
    }

    /** Returns the elements that Liberty merges into the object. */
    List<Element> elements(ServerObject.Id id) {
        return elements.getOrDefault(id, List.of());
    }

    List<Element> withId(String tag, String id) {
        return byTagAndId.getOrDefault(tag + " " + id, List.of());
    }

    /** Returns those that are known, or belong to Backstop. */
    List<ServerObject> objects(Set<ServerObject.Id> known) throws IOException {
        List<ServerObject> objects = new ArrayList<>();
        for (Map.Entry<ServerObject.Id, List<Element>> entry : elements.entrySet()) {
            ServerObject.Id id = entry.getKey();
            boolean counts = known.contains(id) || isOfBackstop(id, entry.getValue());
            if (counts && otherAdapter(id).isEmpty()) {
                ServerObject object = object(id);
                List<Path> files = places(object).stream().map(place -> orShared(object, place)).toList();
                // A file that has gone from the server's directory leaves an object that cannot work.
                if (files.stream().filter(configuration::isOwn).allMatch(Files::exists)) {
                    objects.add(files.stream().allMatch(Files::isRegularFile) ? object.withFiles(files) : object);
                }
            }
        }
        return objects;
    }

    /** Returns one that has elements, without its files. */
    ServerObject object(ServerObject.Id id) throws IOException {
        return ServerObject.of(id.kind(), id.name(), properties(id, elements(id)));
    }

    /** Returns the tag of the object's properties if that names another resource adapter. */
    Optional<String> otherAdapter(ServerObject.Id id) {
        String tag = propertiesTag(elements(id));
        boolean isOther = OF_AN_ADAPTER.contains(id.kind()) && !tag.isEmpty() && !tag.startsWith(PROPERTIES);
        return isOther ? Optional.of(tag) : Optional.empty();
    }

    /** Liberty looks for an application among those of all servers, if the server's own directory lacks it. */
    private Path orShared(ServerObject object, Path place) {
        if (Files.exists(place) || (object.kind() != Kind.APPLICATION && object.kind() != Kind.CONSOLE)) {
            return place;
        }
        Path shared = configuration.path("${shared.app.dir}").resolve(configuration.resolve(object.property(LOCATION)));
        return Files.exists(shared) ? shared : place;
    }

    /** Returns where Liberty looks for the object's files. */
    List<Path> places(ServerObject object) {
        String location = object.property(LOCATION);
        return switch (object.kind()) {
            case ADAPTER -> List.of(configuration.path(location));
            case CONSOLE, APPLICATION ->
                    List.of(configuration.path("apps").resolve(configuration.resolve(location)).normalize());
            case DATA_SOURCE -> LibertyElements.paths(object.property(LibertyElements.DRIVERS)).stream()
                    .map(configuration::path).toList();
            default -> List.of();
        };
    }

    /** Returns the name by which Liberty's log knows an application. */
    String applicationName(ServerObject object) {
        List<Element> merged = elements(object.id());
        return last(merged, "name").or(() -> last(merged, ID)).map(configuration::resolve)
                .orElse(fileName(object.property(LOCATION)).replaceFirst("\\.\\w+$", ""));
    }

    private void add(ServerObject.Id id, List<Element> merged) {
        elements.computeIfAbsent(id, key -> new ArrayList<>()).addAll(merged);
    }

    private Optional<ServerObject.Id> identify(List<Element> merged) {
        String tag = merged.get(0).getTagName();
        Optional<String> jndiName = last(merged, "jndiName");
        if (APPLICATION.matcher(tag).matches()) {
            return last(merged, LOCATION).map(FoundObjects::fileName).map(file -> CONSOLE.matcher(file).matches()
                    ? key(Kind.CONSOLE, ADAPTER) : key(Kind.APPLICATION, file));
        }
        return switch (tag) {
            case "executor", "transaction" -> Optional.of(key(Kind.SETTING, tag));
            case "jndiEntry" -> jndiName.map(name -> key(Kind.SETTING, LibertyElements.JNDI_STRING + name));
            case "resourceAdapter" -> last(merged, ID).filter(ADAPTER::equals).map(id -> key(Kind.ADAPTER, id));
            case "jmsConnectionFactory", "jmsQueueConnectionFactory", "jmsTopicConnectionFactory" ->
                    jndiName.map(name -> key(Kind.FACTORY, name));
            case "jmsQueue", "jmsTopic", "jmsDestination" -> jndiName.map(name -> key(Kind.DESTINATION, name));
            case "adminObject" -> jndiName.map(name -> key(Kind.PORT, name));
            case "jmsActivationSpec" -> last(merged, ID).map(id -> key(Kind.ACTIVATION, id));
            case "dataSource" -> jndiName.map(name -> key(Kind.DATA_SOURCE, name));
            default -> Optional.empty();
        };
    }

    private static ServerObject.Id key(Kind kind, String name) {
        return new ServerObject.Id(kind, name);
    }

    private static boolean isOfBackstop(ServerObject.Id id, List<Element> merged) {
        return id.kind() == Kind.ADAPTER || (id.kind() == Kind.APPLICATION && TRIAL_BEANS.contains(id.name()))
                || propertiesTag(merged).startsWith(PROPERTIES);
    }

    private Map<String, String> properties(ServerObject.Id id, List<Element> merged) throws IOException {
        Map<String, String> properties = new LinkedHashMap<>();
        children(merged, "properties").forEach(child -> properties.putAll(all(child)));
        String tag = merged.get(0).getTagName();
        properties.putAll(switch (id.kind()) {
            case SETTING -> setting(tag, merged);
            case ADAPTER, CONSOLE -> attributes(LOCATION, text(merged, LOCATION));
            case APPLICATION -> attributes(LOCATION, text(merged, LOCATION), LibertyElements.CLASS_PROVIDER,
                    text(children(merged, "classloader"), LibertyElements.CLASS_PROVIDER));
            case FACTORY -> attributes(TYPE, tag.substring("jms".length()), LibertyElements.NAME,
                    text(merged, "connectionManagerRef"), LibertyElements.POOL_SIZE, poolSize(merged),
                    LibertyElements.TRANSACTIONS,
                    text(merged, LibertyElements.TRANSACTIONS).replace("XATransaction", ""));
            case DESTINATION -> Map.of(TYPE, tag.equals("jmsDestination")
                    ? propertiesTag(merged).replace(PROPERTIES + ".Backstop", "") : tag.substring("jms".length()));
            case DATA_SOURCE -> dataSource(merged);
            case PORT, ACTIVATION, DRIVER -> Map.of();
        });
        return properties;
    }

    private static Map<String, String> setting(String tag, List<Element> merged) {
        if (tag.equals("jndiEntry")) {
            return Map.of(LibertyElements.VALUE, text(merged, "value").replaceFirst("(?s)^\"(.*)\"$", "$1"));
        }
        Map<String, String> values = new TreeMap<>();
        merged.forEach(element -> values.putAll(all(element)));
        values.keySet().retainAll(SETTINGS.getOrDefault(tag, Set.of()));
        return Map.copyOf(values);
    }

    private Map<String, String> dataSource(List<Element> merged) throws IOException {
        List<Element> driver = nestedOrNamed(merged, "jdbcDriver");
        List<Element> library = nestedOrNamed(driver, "library");
        List<String> jars = new ArrayList<>();
        children(library, "file").forEach(file -> jars.add(file.getAttribute("name")));
        for (Element fileset : children(library, "fileset")) {
            jars.addAll(jarsOf(fileset));
        }
        String type = last(merged, TYPE).orElse(LibertyElements.XA_TYPE);
        return attributes(ServerObject.POOL_NAME, text(merged, ID), LibertyElements.CLASS, text(driver, type),
                LibertyElements.XA, String.valueOf(type.equals(LibertyElements.XA_TYPE)),
                LibertyElements.DRIVERS, String.join(", ", jars), LibertyElements.POOL_SIZE, poolSize(merged),
                LibertyElements.ISOLATION, text(merged, "isolationLevel"));
    }

    private List<String> jarsOf(Element fileset) throws IOException {
        String directory = fileset.getAttribute("dir");
        String includes = fileset.hasAttribute("includes") ? fileset.getAttribute("includes").strip() : "*";
        Set<String> jars = new TreeSet<>();
        if (Files.isDirectory(configuration.path(directory))) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(configuration.path(directory),
                    "{" + configuration.resolve(includes).replaceAll("[,\\s]+", ",") + "}")) {
                found.forEach(jar -> jars.add(directory + "/" + jar.getFileName()));
            }
        }
        return List.copyOf(jars);
    }

    private String poolSize(List<Element> merged) {
        return text(nestedOrNamed(merged, "connectionManager"), "maxPoolSize");
    }

    List<Element> nestedOrNamed(List<Element> merged, String tag) {
        List<Element> nested = children(merged, tag);
        return nested.isEmpty() ? withId(tag, text(merged, tag + "Ref")) : nested;
    }

    /** The name {@code properties} also finds a product's form, such as {@code properties.postgresql}. */
    static List<Element> children(List<Element> merged, String tag) {
        return merged.stream().flatMap(element -> ConfigFile.children(element).stream())
                .filter(child -> role(child.getTagName()).equals(tag)).toList();
    }

    static String role(String tag) {
        return tag.startsWith("properties.") ? "properties" : tag;
    }

    private static String propertiesTag(List<Element> merged) {
        return children(merged, "properties").stream().map(Element::getTagName).findFirst().orElse("");
    }

    private static Map<String, String> all(Element element) {
        Map<String, String> all = new LinkedHashMap<>();
        NamedNodeMap attributes = element.getAttributes();
        for (int i = 0; i < attributes.getLength(); i++) {
            all.put(attributes.item(i).getNodeName(), attributes.item(i).getNodeValue());
        }
        return all;
    }

    private static String text(List<Element> merged, String attribute) {
        return last(merged, attribute).orElse("");
    }

    private static String fileName(String location) {
        return location.replaceFirst(".*[/}]", "");
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.ServerRuntime;
import io.github.backstop.description.archive.Application;
import io.github.backstop.description.archive.ApplicationReader;
import io.github.backstop.description.archive.Archive;
import io.github.backstop.description.archive.ArchiveReader;
import io.github.backstop.description.archive.FlatAttributes;
import io.github.backstop.description.archive.Secrets;
import io.github.backstop.description.archive.UnreadableInputException;
import io.github.backstop.description.archive.XmlElement;
import io.github.backstop.description.archive.XmlFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads the files of a cell's directory, and works out what each server sees. */
final class CellReader {
    private static final String SERVER_XML = "server.xml";
    private static final Set<String> INFRASTRUCTURE = Set.of("NodeAgent", "CellManager", "WebServer", "ProxyServer");

    private final Path input;
    private final Path directory;
    private final Map<Path, List<Resource>> resourcesByScope = new HashMap<>();
    private final Map<String, Map<String, Resource>> resourcesByServer = new HashMap<>();
    private final Map<String, List<Resource>> ownResources = new HashMap<>();
    private final Map<String, String> clusterOf = new TreeMap<>();
    private final Map<String, ServerRuntime> runtimes = new HashMap<>();
    /** The names to look for among the strings of applications. */
    private final Set<String> names = new HashSet<>();

    /** @param input what the user named: the archive that holds the directory, or a directory above it */
    CellReader(Path input, Path directory) {
        this.input = input;
        this.directory = directory;
    }

    Cell read(List<Path> archives) throws UnreadableInputException {
        clusters();
        List<ServerConfig> servers = new ArrayList<>();
        for (Path node : CellDirectory.entries(directory.resolve("nodes"))) {
            for (Path server : CellDirectory.entries(node.resolve("servers"))) {
                if (Files.isRegularFile(server.resolve(SERVER_XML))) {
                    servers.add(server(node, server));
                }
            }
        }
        return new Cell(name(directory.getFileName() == null ? input : directory), servers, resourcesByServer,
                applications(archives), ownResources,
                xml(directory, "security.xml").map(Security::new).orElseGet(Security::new), Origin.ofCell(runtimes),
                Optional.empty());
    }

    private void clusters() throws UnreadableInputException {
        for (Path cluster : CellDirectory.entries(directory.resolve("clusters"))) {
            Optional<XmlElement> file = xml(cluster, "cluster.xml");
            if (file.isPresent()) {
                file.get().requireRoot("cluster.xml", "ServerCluster").children("members").forEach(member ->
                        clusterOf.put(member.get("nodeName") + "/" + member.get("memberName"), name(cluster)));
            }
        }
    }

    private ServerConfig server(Path node, Path server) throws UnreadableInputException {
        String path = name(node) + "/" + name(server);
        XmlElement root = XmlFile.read(directory, server.resolve(SERVER_XML)).requireRoot(SERVER_XML, "Server");
        String cluster = clusterOf.getOrDefault(path, root.get("clusterName"));
        List<Path> widestFirst = new ArrayList<>(List.of(directory, node));
        CellDirectory.entries(directory.resolve("clusters")).stream().filter(one -> name(one).equals(cluster))
                .forEach(widestFirst::add);
        widestFirst.add(server);
        Variables variables = new Variables();
        for (Path scope : widestFirst) {
            xml(scope, "variables.xml").ifPresent(variables::add);
        }
        resourcesByServer.put(path, visibleResources(widestFirst, variables));
        runtimes.put(path, runtime(root, widestFirst, variables));
        resourcesByServer.get(path).values().stream().filter(Resource::isDataSource)
                .forEach(dataSource -> names.add(dataSource.jndiName()));
        names.addAll(runtimes.get(path).lost().keySet());
        List<ListenerPortConfig> ports = new ArrayList<>();
        Map<String, String> services = new LinkedHashMap<>();
        root.descendants("services").filter(service -> service.is("MessageListenerService")).forEach(service -> {
            services.putAll(variables.resolve(FlatAttributes.of(service, "listenerPorts")));
            service.children("listenerPorts").map(port -> ListenerPortConfig.of(port, variables)).forEach(ports::add);
        });
        rename(services, "maxMDBListenerRetries", "MAX.RECOVERY.RETRIES");
        rename(services, "mdbListenerRecoveryInterval", "RECOVERY.RETRY.INTERVAL");
        List<String> queues = root.descendants("components").filter(component -> component.is("JMSServer"))
                .flatMap(component -> component.children("queueNames")).map(XmlElement::text).toList();
        boolean infrastructure = name(server).equals("dmgr")
                || root.children("components").map(XmlElement::kind).anyMatch(INFRASTRUCTURE::contains);
        return new ServerConfig(name(node), name(server), cluster, ports, services, queues, root.source(),
                infrastructure);
    }

    private ServerRuntime runtime(XmlElement root, List<Path> widestFirst, Variables variables)
            throws UnreadableInputException {
        WebSphereRuntime runtime = new WebSphereRuntime(root, variables);
        Path node = widestFirst.get(1);
        for (Path scope : widestFirst) {
            List<String> prefixes = scope.equals(directory) ? List.of("cell/persistent/") : scope.equals(node)
                    ? List.of("cell/nodes/" + name(node) + "/persistent/", "thisNode/persistent/") : List.of("");
            xml(scope, "namebindings.xml").ifPresent(file -> runtime.nameBindings(file, prefixes));
        }
        return runtime.build();
    }

    /** The custom property wins over the attribute. */
    private static void rename(Map<String, String> services, String attribute, String property) {
        String value = services.remove(attribute);
        if (value != null) {
            services.putIfAbsent(property, value);
        }
    }

    private Map<String, Resource> visibleResources(List<Path> widestFirst, Variables variables)
            throws UnreadableInputException {
        Map<String, Resource> visible = new TreeMap<>();
        for (Path scope : widestFirst) {
            Set<String> inScope = new HashSet<>();
            int repeats = 0;
            for (Resource defined : resources(scope)) {
                Map<String, String> values = variables.resolve(defined.values());
                Secrets.hideResolved(values);
                Resource resource = values.equals(defined.values()) ? defined
                        : Resource.of(defined.kind(), values, defined.source());
                if (!resource.jndiName().isEmpty() && inScope.add(resource.jndiName())) {
                    visible.put(resource.jndiName(), resource);
                } else {
                    // no lookup finds it, but the report must still name it
                    visible.put(resource.jndiName() + "\n" + scope + ++repeats,
                            Resource.of(Resource.UNBOUND + resource.kind(), values, resource.source()));
                }
            }
        }
        return visible;
    }

    private List<Resource> resources(Path scope) throws UnreadableInputException {
        if (!resourcesByScope.containsKey(scope)) {
            Optional<XmlElement> root = xml(scope, "resources.xml");
            if (root.isPresent() && !root.get().name().matches(".*(Provider|ResourceAdapter)")) {
                root.get().requireRoot("resources.xml", "XMI");
            }
            resourcesByScope.put(scope, root.map(ResourceReader::read).orElse(List.of()));
        }
        return resourcesByScope.get(scope);
    }

    private List<Application> applications(List<Path> archives) throws UnreadableInputException {
        Map<String, ApplicationReader> readers = new TreeMap<>();
        for (Path application : CellDirectory.entries(directory.resolve("applications"))) {
            if (Files.isDirectory(application) || isEar(application)) {
                readers.put(name(application), installed(application));
            }
        }
        Set<String> given = new HashSet<>();
        for (Path file : archives) {
            if (!Files.isRegularFile(file)) {
                throw new UnreadableInputException(file + ": there is no such file");
            }
            Archive archive = new Archive(file, "");
            ArchiveReader.Packed packed = ArchiveReader.read(file, file, archive.module(), names, Origin.Type.CELL);
            List<String> matches = readers.containsKey(name(file)) ? List.of()
                    : readers.keySet().stream().filter(name -> readers.get(name).hasModules(packed)).toList();
            String name = matches.isEmpty() ? name(file) : matches.get(0);
            if (matches.size() > 1) {
                throw new UnreadableInputException(file + ": matches " + matches + ". Give it the name of one of them");
            } else if (!given.add(name)) {
                throw new UnreadableInputException(file + ": another archive was already given for " + name);
            }
            readers.computeIfAbsent(name, ApplicationReader::new).useArchive(archive, packed);
        }
        List<Application> applications = new ArrayList<>();
        for (ApplicationReader reader : readers.values()) {
            applications.add(reader.read(Origin.Type.CELL));
        }
        return applications;
    }

    private ApplicationReader installed(Path application) throws UnreadableInputException {
        ApplicationReader reader = new ApplicationReader(name(application));
        DeploymentReader deployed = new DeploymentReader(directory, application);
        reader.useDeployment(deployed.deployment());
        ownResources.put(name(application), deployed.resources());
        Optional<Path> packed = CellDirectory.files(application, 1).filter(CellReader::isEar)
                .max(Comparator.comparing(file -> name(file).equals(name(application))));
        if (packed.isPresent()) {
            Path file = packed.get();
            reader.useArchive(Files.isRegularFile(input) ? new Archive(input, file.toString()) : new Archive(file, ""),
                    ArchiveReader.read(CellDirectory.relative(directory, file), file, "", names, Origin.Type.CELL));
        }
        return reader;
    }

    private Optional<XmlElement> xml(Path scope, String name) throws UnreadableInputException {
        Path file = scope.resolve(name);
        return Files.isRegularFile(file) ? Optional.of(XmlFile.read(directory, file)) : Optional.empty();
    }

    private static boolean isEar(Path file) {
        return name(file).matches("(?i).*\\.ear");
    }

    private static String name(Path path) {
        return path.getFileName().toString();
    }
}

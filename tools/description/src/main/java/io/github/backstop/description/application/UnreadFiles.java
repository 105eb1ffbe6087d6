// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.w3c.dom.Element;

/** Finds signs of messaging in the files of an archive that no reader understands. */
public final class UnreadFiles {
    /** Where servers look for descriptors, and where WebSphere's enhanced EAR has its resources. */
    private static final Pattern DESCRIPTOR = Pattern.compile("(.*/)?(META|WEB)-INF/([^/]+|ibmconfig/.*/resources)"
            + "\\.xml|[^/]+-(jms|service|ds)\\.xml|(META|WEB)-INF/(application|module)\\.properties");
    /** A client runs outside the server, and IBM's other files hold no settings for messaging. */
    private static final Pattern HARMLESS = Pattern.compile(".*/([\\w-]*-client|ibm-(?!ejb-jar-bnd)[^/]*)\\.xml");
    private static final Pattern RESOURCE = Pattern.compile("<(\\w++:)?(jms-(destinations?|connection-factory|queue"
            + "|topic)|admin-object-resource|connector-connection-pool|weblogic-jms|j2c(ActivationSpec|AdminObjects))"
            + "[\\s>]|<factories\\s[^<>]{0,2000}resources\\.jms|urn:hornetq|org\\.jboss\\.(mq|jms)\\.server"
            + "|<(interface-name|connection-definition)>\\s*+(javax|jakarta)\\.jms\\."
            + "|<[rR]esource\\s[^<>]{0,2000}(javax|jakarta)\\.jms\\.");
    private static final Pattern REFERENCE = Pattern.compile("<(\\w++:)?(res|resource-env-ref|message-destination)"
            + "-type>\\s*+(javax|jakarta)\\.jms\\.|>\\s*+" + JndiNames.DEFAULT_FACTORY + "\\s*+</[\\w:]*lookup-name");
    private static final Pattern ABOUT_BEANS = Pattern.compile("(?i)ejb-?(name|jar)|message-?driven|<mdb");
    /** TomEE's resources, containers and overrides, in XML or as properties, and WebLogic's logical destinations. */
    private static final Pattern OTHER_SERVER = Pattern.compile("(?i)(<|new://)(Resource|Container|Connector)\\b"
            + "[^<>]{0,2000}?(type|provider|class-name)\\s*+=\\s*+[\"']?[\\w.:# ]{0,200}?"
            + "(Queue|Topic|\\bConnectionFactory|JMS|MQ|\\bMESSAGE\\b)|(?<!javax|jakarta)\\.activation\\.\\w++\\s*+="
            + "|message-destination-descriptor");
    /** How servers map a reference. Spring's files only use its name. */
    private static final Pattern MAPPING = Pattern.compile("ref-(name|mapping)|<ResourceLink\\s");
    private static final Pattern STANDARD = Pattern.compile(".*/(application|ejb-jar|web)(_merged|-fragment)?\\.xml");
    private static final Pattern MESSAGING = Pattern.compile("(?i)jms|message-(driven|destination)");
    private static final Pattern VALUE = Pattern.compile("[>\"'\\[]\\s*+([^<>\"'\\[\\]]{1,256}+)(?=[<\"'\\]])");

    /** An alt-dd: an entry of the EAR that replaces a module's standard descriptor. */
    private record Alternative(Path namedIn, String module, String entry) { }

    private final List<Alternative> alternatives = new ArrayList<>();
    private final Set<String> withoutMessaging = new HashSet<>();
    private final List<Change> ofOtherServers = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    /** The texts and attribute values of the files that describe enterprise beans. */
    private final Map<Path, Set<String>> values = new TreeMap<>();
    /** Those of the files that map references. */
    private final Map<Path, Set<String>> mappings = new TreeMap<>();

    public static boolean isSearched(String entry) {
        return !entry.endsWith(".class") && DESCRIPTOR.matcher(entry).matches() && !HARMLESS.matcher(entry).matches();
    }

    void entry(Path archive, String entry) {
        if (entry.endsWith(".rar") && entry.matches("(?i).*(jms|mq|artemis).*")) {
            changes.add(new Change(archive.resolve(entry), "has a messaging adapter of its own, whose resources are "
                    + "not carried over. If Backstop replaces it, remove it").whenCalled());
        }
    }

    /** Takes a file that is not one of a module's known descriptors. */
    public void add(Path file, String entry, byte[] bytes) {
        String text = text(entry, bytes);
        if (!entry.equals("META-INF/application.xml")) { // DefinedResources reads that one
            addDefinitions(file, bytes);
        }
        if (entry.matches(".*/(application|web-fragment)\\.xml") && REFERENCE.matcher(text).find()) {
            changes.add(new Change(file, "declares a JMS reference that gets no binding. Declare it in web.xml or "
                    + "ejb-jar.xml").whenCalled());
        }
        if (ABOUT_BEANS.matcher(entry + text).find()) {
            values.put(file, values(text));
        }
        if (MAPPING.matcher(text).find() && !STANDARD.matcher(entry).matches()) {
            mappings.put(file, values(text));
        }
        if (OTHER_SERVER.matcher(text).find()) {
            ofOtherServers.add(definitions(file));
        }
    }

    private static Set<String> values(String text) {
        return VALUE.matcher(text).results().map(found -> JndiNames.inEnvironment(found.group(1).strip()))
                .collect(Collectors.toSet());
    }

    void addAlternatives(Path file, Element descriptor) {
        for (Element module : XmlDocuments.children(descriptor, "module")) {
            for (String entry : XmlDocuments.texts(module, "alt-dd")) {
                XmlDocuments.descendants(module, "ejb|web-uri").forEach(path ->
                        alternatives.add(new Alternative(file, path.getTextContent().strip(), entry)));
            }
        }
    }

    /** An alt-dd can have any name, and can come before the application.xml that names it. */
    void addPossibleAlternative(String entry, byte[] bytes) {
        if (!MESSAGING.matcher(text(entry, bytes)).find()) {
            withoutMessaging.add(entry);
        }
    }

    /** Returns a change for each alt-dd that may add messaging, or hide that of one of these modules. */
    public List<Change> alternatives(List<String> modules) {
        return alternatives.stream()
                .filter(one -> modules.contains(one.module()) || !withoutMessaging.contains(one.entry()))
                .map(one -> new Change(one.namedIn(), ClassFile.oneLine("has the alt-dd " + one.entry() + " for "
                        + one.module()) + ", which is not read. Make it the module's own descriptor")
                        .whenCalled()).toList();
    }

    /** Returns a change for each file with messaging settings that neither WebSphere nor a new server reads. */
    public List<Change> ofOtherServers() {
        return ofOtherServers;
    }

    /** Takes a file whose definitions of resources are not read. */
    void addDefinitions(Path file, byte[] bytes) {
        if (RESOURCE.matcher(text(file.toString(), bytes)).find()) {
            changes.add(definitions(file));
        }
    }

    private static Change definitions(Path file) {
        return new Change(file, "defines messaging resources, which are not carried over and may hide the server's. "
                + "Give their settings to Backstop's resources, and remove them here").whenCalled();
    }

    private static String text(String name, byte[] bytes) {
        return ApiUsage.withoutComments(FileText.of(name, bytes));
    }

    /** Returns a change for each file that names any of these message-driven beans. */
    public List<Change> naming(List<String> beans) {
        return naming(values, beans);
    }

    private static List<Change> naming(Map<Path, Set<String>> files, List<String> names) {
        List<Change> found = new ArrayList<>();
        files.forEach((file, texts) -> {
            List<String> named = names.stream().distinct().filter(texts::contains).toList();
            if (!named.isEmpty()) {
                found.add(new Change(file, "has a descriptor for " + named + " that is not read. Move its settings to "
                        + "the module's ejb-jar.xml or web.xml, remove it").whenCalled());
            }
        });
        return found;
    }

    /** Returns a change for each file that maps any of these references. */
    public List<Change> mapping(List<String> references) {
        return naming(mappings, references);
    }

    List<Change> changes() {
        return changes;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.internal;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds signs of messaging in the files of an archive that no reader understands. */
public final class UnreadFiles {
    /** Where servers look for descriptors, and where WebSphere's enhanced EAR has its resources. */
    private static final Pattern DESCRIPTOR = Pattern.compile("(.*/)?(META|WEB)-INF/([^/]+|ibmconfig/.*/resources)"
            + "\\.xml|[^/]+-(jms|service|ds)\\.xml");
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
    private static final Pattern VALUE = Pattern.compile("[>\"'\\[]\\s*+([^<>\"'\\[\\]]{1,256}+)(?=[<\"'\\]])");

    private final List<Change> changes = new ArrayList<>();
    /** The texts and attribute values of the files that describe enterprise beans. */
    private final Map<Path, Set<String>> values = new TreeMap<>();

    public static boolean isSearched(String entry) {
        return entry.endsWith(".xml") && DESCRIPTOR.matcher(entry).matches() && !HARMLESS.matcher(entry).matches();
    }

    void entry(Path archive, String entry) {
        if (entry.endsWith(".rar") && entry.matches("(?i).*(jms|mq|artemis).*")) {
            changes.add(new Change(archive.resolve(entry), "has a messaging adapter of its own, whose resources are "
                    + "not carried over; if Backstop replaces it, remove it and migrate again").whenCalled());
        }
    }

    /** Takes a file that is not one of a module's known descriptors. */
    public void add(Path file, String entry, byte[] bytes) {
        String text = text(bytes);
        if (!entry.equals("META-INF/application.xml")) { // DefinedResources reads that one
            addDefinitions(file, bytes);
        }
        if (entry.matches(".*/(application|web-fragment)\\.xml") && REFERENCE.matcher(text).find()) {
            changes.add(new Change(file, "declares a JMS reference that gets no binding; declare it in web.xml or "
                    + "ejb-jar.xml, and migrate again").whenCalled());
        }
        if (ABOUT_BEANS.matcher(entry + text).find()) {
            values.put(file, VALUE.matcher(text).results().map(found -> found.group(1).strip())
                    .collect(Collectors.toSet()));
        }
    }

    /** Takes a file whose definitions of resources are not read. */
    void addDefinitions(Path file, byte[] bytes) {
        if (RESOURCE.matcher(text(bytes)).find()) {
            changes.add(new Change(file, "defines messaging resources, which are not carried over and may hide the "
                    + "server's; give their settings to Backstop's resources, and remove them here").whenCalled());
        }
    }

    private static String text(byte[] bytes) {
        return ApiUsage.withoutComments(new String(bytes, StandardCharsets.UTF_8));
    }

    /** Returns a change for each file that names any of these message-driven beans. */
    public List<Change> naming(List<String> beans) {
        List<Change> found = new ArrayList<>();
        values.forEach((file, texts) -> {
            List<String> named = beans.stream().filter(texts::contains).toList();
            if (!named.isEmpty()) {
                found.add(new Change(file, "has a descriptor for " + named + " that is not read; move its settings to "
                        + "the module's ejb-jar.xml, remove it, and migrate again").whenCalled());
            }
        });
        return found;
    }

    List<Change> changes() {
        return changes;
    }
}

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

/**
 * Finds an application's own copies of org.json. The adapter has that library for IBM's client, and Payara asks the
 * adapter's class loader before the application's.
 */
public final class OwnJson {

    private static final Pattern DESCRIPTOR = Pattern.compile("META-INF/(glassfish|sun)-application\\.xml"
            + "|WEB-INF/(payara|glassfish|sun)-web\\.xml");
    private static final Pattern OWN_CLASSES_FIRST = Pattern.compile("<classloading-delegate>\\s*+false\\s*+<"
            + "|<class-loader\\s[^<>]{0,2000}?\\bdelegate\\s*+=\\s*+[\"']false");

    /** The archives that have the library, by their paths in the application. */
    private final Map<String, Path> copies = new TreeMap<>();
    /** The paths of the archives whose descriptors put their own classes first. */
    private final Set<String> preferOwnClasses = new HashSet<>();

    void entry(Path archive, String prefix, String entry) {
        if (entry.matches("(WEB-INF/classes/)?org/json/JSON\\w+\\.class")) {
            copies.putIfAbsent(entry.startsWith("WEB-INF/") ? prefix + "WEB-INF/classes/" : prefix, archive);
        }
    }

    void add(String prefix, String entry, byte[] bytes) {
        if (DESCRIPTOR.matcher(entry).matches() && OWN_CLASSES_FIRST.matcher(
                ApiUsage.withoutComments(FileText.of(entry, bytes))).find()) {
            preferOwnClasses.add(prefix);
        }
    }

    /** Returns whether the descriptor of a web module, at that path in the application, puts its own classes first. */
    public boolean prefersOwnClasses(String prefix) {
        return preferOwnClasses.contains(prefix);
    }

    List<Change> changes() {
        List<Change> changes = new ArrayList<>();
        copies.forEach((path, archive) -> {
            int web = path.indexOf("WEB-INF/");
            if (!preferOwnClasses.contains(web < 0 ? "" : path.substring(0, web))) {
                changes.add(new Change(Set.of(TargetServer.PAYARA), archive, "has its own org.json, but gets the "
                        + "adapter's version. To keep yours, " + step(path)).whenCalled());
            }
        });
        return changes;
    }

    private static String step(String path) {
        if (path.contains("WEB-INF/")) {
            return "put <class-loader delegate=\"false\"/> in WEB-INF/glassfish-web.xml";
        }
        String setting = "put <classloading-delegate>false</classloading-delegate> in "
                + "META-INF/glassfish-application.xml of ";
        return path.isEmpty() ? "pack the jar into an EAR, with org.json in its lib directory, " + setting + "that EAR"
                : setting + "the EAR";
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Payara gives an application the adapter's class where both have one name, so the interceptor must share none. */
@Tag("slow")
class OwnClassesIT {
    private static final String INTERCEPTOR = "io/github/backstop/ejb/";
    private static final Pattern OWN_CLASS = Pattern.compile("io/github/backstop/[a-z/]+/[A-Z][\\w$]*");

    /** Returns the text of each class file by its class's name, at any depth of archives. */
    private static Map<String, String> classes(String file, String entries) throws IOException {
        String name = "backstop-" + Unpacked.VERSION + "/" + file.replace("VERSION", Unpacked.VERSION);
        boolean isExtra = file.contains("/javax/") || file.equals("deploy/backstop.ear");
        try (ZipFile zip = new ZipFile(System.getProperty(isExtra ? "zip.extras" : "zip"))) {
            return classes(zip.getInputStream(zip.getEntry(name)), entries);
        }
    }

    private static Map<String, String> classes(InputStream archive, String entries) throws IOException {
        Map<String, String> found = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(archive)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String name = entry.getName();
                if (name.endsWith(".class")) {
                    found.put(name.replaceAll("^WEB-INF/classes/|\\.class$", ""),
                            new String(zip.readAllBytes(), StandardCharsets.ISO_8859_1));
                } else if (name.matches(entries)) {
                    found.putAll(classes(new ByteArrayInputStream(zip.readAllBytes()), entries));
                }
            }
        }
        return found;
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy/backstop-ejb-module.jar", "deploy/javax/backstop-javax-ejb-module.jar",
        "maven/io/github/backstop/backstop-ejb-module/VERSION/backstop-ejb-module-VERSION.jar", "deploy/billing.ear",
        "deploy/backstop.ear", "deploy/backstop-no-rar.ear", "deploy/javax/backstop-javax.ear",
        "deploy/javax/backstop-javax-no-rar.ear"})
    void theInterceptorHasAllThatItUsesInItsOwnPackages(String file) throws IOException {
        Map<String, String> classes = classes(file, "lib/.*\\.jar");
        List<String> used = classes.values().stream().flatMap(text -> OWN_CLASS.matcher(text).results())
                .map(MatchResult::group).distinct().toList();

        assertThat(classes.keySet()).allMatch(name -> name.startsWith(INTERCEPTOR))
                .noneMatch(name -> name.contains("/runtime/")).contains(INTERCEPTOR + "BackoutPolicy");
        assertThat(used).filteredOn(name -> !classes.containsKey(name)).as("classes that it lacks").isEmpty();
        String otherEdition = file.contains("javax") ? "jakarta/jms" : "javax/jms";
        assertThat(classes.values()).noneMatch(text -> text.contains(otherEdition));
    }

    /** The names of loggers and MBeans look like those of packages. */
    @ParameterizedTest
    @ValueSource(strings = {"deploy/backstop-ejb-module.jar", "deploy/javax/backstop-javax-ejb-module.jar"})
    void itsTextsAreNotRelocated(String file) throws IOException {
        assertThat(classes(file, "").values()).anyMatch(text -> text.contains("io.github.backstop.port"))
                .noneMatch(text -> text.contains("io.github.backstop.ejb.internal"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy/backstop-console.war", "deploy/javax/backstop-javax-console.war"})
    void theConsoleHasNothingOfTheRunningPort(String file) throws IOException {
        assertThat(classes(file, "WEB-INF/lib/backstop-.*").keySet())
                .anyMatch(name -> name.startsWith("io/github/backstop/port/"))
                .noneMatch(name -> name.startsWith("io/github/backstop/runtime/"));
    }
}

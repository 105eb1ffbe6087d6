// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.description.server.RefusedException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a server was started, or will be.
 *
 * @param options    of standalone.sh
 * @param directory  against which their paths are resolved
 * @param jvmOptions those that stand before the server's own
 */
record Launch(List<String> options, Path directory, List<String> jvmOptions) {
    static final String FULL = "standalone-full.xml";

    private static final Pattern INNERMOST = Pattern.compile("\\$\\{([^${}:]*)(?::([^${}]*))?}");
    private static final Pattern UNSUPPORTED = Pattern.compile(
            "--(read-only-server-config|admin-only|start-mode|yaml|git-repo)\\b.*|-y(=.*)?");
    private static final Map<String, String> DIRECTORIES = Map.of("base", "", "config", "configuration", "data", "data",
            "content", "data/content", "deploy", "data/content", "temp", "tmp");
    private static final int DEEPEST = 20;

    /** Finds the value of an environment variable of the server; null if it is not set. */
    interface Environment {
        String get(String name) throws IOException, InterruptedException, RefusedException;
    }

    /** Returns the file that the options name. */
    Optional<String> configuration() {
        return values("-c", "--server-config").stream().reduce((first, last) -> last);
    }

    /** Takes both {@code -c FILE} and {@code -c=FILE}. */
    private List<String> values(String... names) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < options.size(); i++) {
            for (String name : names) {
                if (options.get(i).equals(name) && i + 1 < options.size()) {
                    values.add(options.get(i + 1));
                } else if (options.get(i).startsWith(name + "=")) {
                    values.add(options.get(i).substring(name.length() + 1));
                }
            }
        }
        return values;
    }

    private Map<String, String> systemProperties() throws IOException {
        Map<String, String> properties = new HashMap<>();
        addDefinitions(jvmOptions, properties);
        for (String file : values("-P", "--properties")) {
            Properties read = new Properties();
            try (InputStream in = file.startsWith("file:") ? URI.create(file).toURL().openStream()
                    : Files.newInputStream(directory.resolve(file))) {
                read.load(in);
            }
            read.stringPropertyNames().forEach(name -> properties.put(name, read.getProperty(name)));
        }
        addDefinitions(options, properties);
        values("-b").forEach(address -> properties.put("jboss.bind.address", address));
        values("-bmanagement").forEach(address -> properties.put("jboss.bind.address.management", address));
        return properties;
    }

    private static void addDefinitions(List<String> words, Map<String, String> properties) {
        words.stream().filter(word -> word.startsWith("-D")).map(word -> word.substring(2).split("=", 2))
                .forEach(pair -> properties.put(pair[0], pair.length > 1 ? pair[1] : "true"));
    }

    /** Returns an expression's value on this server. A name that only WildFly can resolve stands for itself. */
    String resolve(String expression, Configuration configuration, Environment environment)
            throws IOException, InterruptedException, RefusedException {
        Map<String, String> properties = systemProperties();
        properties.putAll(configuration.systemProperties());
        String text = expression;
        Matcher found = INNERMOST.matcher(text);
        for (int i = 0; i < DEEPEST && found.find(); i++, found = INNERMOST.matcher(text)) {
            String value = null;
            for (String name : found.group(1).split(",", -1)) {
                if (value == null) {
                    value = name.startsWith("env.") ? environment.get(name.substring("env.".length()))
                            : properties.get(name);
                }
            }
            value = Objects.toString(value, Objects.toString(found.group(2), "<" + found.group(1) + ">"));
            text = text.substring(0, found.start()) + value + text.substring(found.end());
        }
        return text;
    }

    /** Refuses a server that would not keep a change, or would look for it in another place. */
    void requireUsualLayout(Path base) throws IOException, RefusedException {
        Optional<String> unsupported = options.stream().filter(UNSUPPORTED.asMatchPredicate()).findFirst();
        if (unsupported.isPresent()) {
            throw new RefusedException("install cannot change a WildFly with the option " + unsupported.get()
                    + ". Start it without that, or use backstop render.");
        }
        Map<String, String> properties = systemProperties();
        for (Map.Entry<String, String> usual : DIRECTORIES.entrySet()) {
            String name = "jboss.server." + usual.getKey() + ".dir";
            Path expected = base.resolve(usual.getValue());
            String given = properties.get(name);
            if (given != null && !WildFlyProcess.isSame(directory.resolve(given), expected)) {
                throw new RefusedException("install needs WildFly's " + name + " to be " + expected
                        + ". For another layout, use backstop render.");
            }
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.platform.PrivateName.SeenFrom;
import io.github.backstop.platform.Product;
import io.github.backstop.port.check.Finding;
import io.github.backstop.ra.PortHost;
import io.github.backstop.ra.xa.BranchCompleter;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This JVM stands for a server that has none of its private names. */
class MissingNamesTest {
    private final Properties original = System.getProperties();

    @BeforeEach
    void forgetOtherTestsWarnings() {
        BranchCompleter.shared(); // it outlasts this test, and must not take its server
        Properties copy = (Properties) original.clone();
        copy.keySet().removeIf(key -> key.toString().startsWith("io.github.backstop.missingName"));
        copy.remove("com.sun.aas.instanceRoot"); // which the build sets
        System.setProperties(copy);
    }

    @AfterEach
    void restore() {
        System.setProperties(original);
    }

    @ParameterizedTest
    @CsvSource({"PAYARA, com.sun.aas.instanceRoot, CONTEXT, a committed transaction can be rolled back, exhausted",
        "PAYARA, com.sun.aas.instanceRoot, CONSOLE, may not end a password login, log in to the console again",
        "WILDFLY, jboss.server.data.dir, ENDPOINT_FACTORY, be committed unseen, drain",
        "LIBERTY, server.output.dir, ADAPTER, cannot commit, Payara"})
    void theCheckWarnsOfTheRisksThatAnyCopyHasFound(Product server, String property, SeenFrom seenFrom, String risk,
            String quiet) throws Exception {
        System.setProperty(property, "/srv");
        assertThat(findings()).isEmpty();

        checkInAnotherClassLoader(server, seenFrom);

        assertThat(findings()).allMatch(found -> found.severity() == Finding.Severity.WARNING)
                .extracting(Finding::text).anyMatch(text -> text.contains(risk))
                .noneMatch(text -> text.contains(quiet));
    }

    @Test
    void aHostInsideAnApplicationNeedsNoNameOfItsServer() {
        System.setProperty("server.output.dir", "/srv");

        new PortHost(Runnable::run, Map.of()).close();

        assertThat(findings()).isEmpty();
    }

    private static void checkInAnotherClassLoader(Product server, SeenFrom seenFrom) throws Exception {
        URL[] library = {Product.class.getProtectionDomain().getCodeSource().getLocation(),
            SafeText.class.getProtectionDomain().getCodeSource().getLocation()};
        try (URLClassLoader loader = new URLClassLoader(library, ClassLoader.getPlatformClassLoader())) {
            Class<?> products = loader.loadClass(Product.class.getName());
            Class<?> places = loader.loadClass(SeenFrom.class.getName());
            products.getMethod("check", places, Class.class).invoke(products.getField(server.name()).get(null),
                    places.getField(seenFrom.name()).get(null), products);
        }
    }

    private List<Finding> findings() {
        return ServerCheck.of(List.of(), this).findings().stream()
                .filter(found -> found.rule().equals("PRIVATE_NAME_MISSING")).toList();
    }
}

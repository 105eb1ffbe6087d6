// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.util.FileSystemUtils;

/** Applications of one user, without a state directory, whose ports have the same name. */
class SharedHomeTest {
    private static final Path RELEASED = Path.of("../../libraries/port-runtime/src/test/resources/released/0.8.0");
    private static final String PORT = "LP.SERVER";

    private final String realHome = System.getProperty("user.home");
    private final Site site = Site.with("ORDERS");
    private Path shared;

    @SpringBootConfiguration(proxyBeanMethods = false)
    static class Billing extends Simple { }

    @SpringBootConfiguration(proxyBeanMethods = false)
    static class Shipping extends Simple { }

    @BeforeEach
    void enter(@TempDir Path home) {
        System.setProperty("user.home", home.toString());
        shared = home.resolve(".backstop");
    }

    @AfterEach
    void leave() {
        System.setProperty("user.home", realHome);
        site.close();
    }

    private ListenerPortMXBean start(String name, Class<?> application) {
        if (site.application != null) {
            site.application.close();
        }
        site.start(Map.of("backstop.state-directory", "", "backstop.profile", "production",
                "spring.application.name", name, "id", PORT), application);
        ListenerPortMXBean port = Ports.port(PORT);
        await().until(() -> port.getState().equals("STARTED") || port.getStoppedBy().equals("OPERATOR"));
        return port;
    }

    @Test
    void aStopHoldsOnlyItsOwnApplication() {
        start("billing", Simple.class).stop("test");

        assertThat(start("shipping", Simple.class).getState()).isEqualTo("STARTED");
        assertThat(start("billing", Simple.class).getState()).isEqualTo("STOPPED");
    }

    @Tag("slow")
    @Test
    void applicationsWithoutANameAreKnownByTheirClasses() {
        start("", Billing.class).stop("test");

        assertThat(start("", Shipping.class).getState()).isEqualTo("STARTED");
        assertThat(start("", Billing.class).getState()).isEqualTo("STOPPED");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"../..", "订单订单订单订单订单订单订单订单订单订单订单订单订单订单"})
    void anyNameGetsADirectoryOfItsOwn(String name) {
        start(name + "甲", Simple.class).stop("test");

        assertThat(start(name + "乙", Simple.class).getState()).isEqualTo("STARTED");
        assertThat(start(name + "甲", Simple.class).getState()).isEqualTo("STOPPED");
        assertThat(shared.resolve("applications").toFile().list()).hasSize(2);
    }

    @Test
    void aStopOfAnEarlierReleaseHoldsEachApplicationUntilItsOwnStart() throws IOException {
        FileSystemUtils.copyRecursively(RELEASED, shared);

        ListenerPortMXBean billing = start("billing", Simple.class);
        assertThat(billing.getReason()).contains("olga");
        billing.start("test");

        assertThat(start("shipping", Simple.class).getState()).isEqualTo("STOPPED");
        assertThat(start("billing", Simple.class).getState()).isEqualTo("STARTED");
    }

    @Tag("slow")
    @Test
    void aLaterStopOfAnApplicationThatIsNotUpgradedHoldsNoOther() throws IOException {
        start("billing", Simple.class);

        FileSystemUtils.copyRecursively(RELEASED, shared);

        assertThat(start("billing", Simple.class).getState()).isEqualTo("STARTED");
    }

    @Test
    @Tag("slow")
    void notesOnCrashesComeAlongAndJournalsDoNot() throws IOException {
        Path note = Path.of("deliveries", "other-1", "a.delivery");
        Files.createDirectories(shared.resolve(note).getParent());
        Files.write(shared.resolve(note), List.of("1", "2", "ID:01", "print"));
        Files.writeString(Files.createDirectories(shared.resolve("journal")).resolve("a.properties"), "");

        start("billing", Simple.class);

        Path own = shared.resolve("applications/billing");
        assertThat(own.resolve(note)).hasSameBinaryContentAs(shared.resolve(note));
        assertThat(own.resolve("journal")).doesNotExist();
    }

    @Tag("slow")
    @Test
    void aStopThatCannotBeCopiedStillHolds() throws IOException {
        FileSystemUtils.copyRecursively(RELEASED, shared);
        Files.writeString(shared.resolve("applications"), "no directory");

        assertThat(start("billing", Simple.class).getState()).isEqualTo("STOPPED");
        assertThat(site.logged("BSTP4315W")).singleElement().asString().contains("backstop.state-directory");
    }

    @Tag("slow")
    @Test
    void aStopInTheApplicationsDirectoryIsFoundThere() throws IOException {
        FileSystemUtils.copyRecursively(RELEASED, shared.resolve("applications/billing"));

        assertThat(start("billing", Simple.class).getState()).isEqualTo("STOPPED");
        assertThat(start("shipping", Simple.class).getState()).isEqualTo("STARTED");
    }
}

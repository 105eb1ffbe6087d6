// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** What the tests of both domains share: an installation with two instances, and the check of their fleet. */
abstract class ManagedDomain {

    static final List<String> NAMES = List.of("shop-1", "shop-2");
    static final String DOMAINS = "reference/domains.md";

    final List<Integer> httpPorts = new ArrayList<>();
    Installation shop;

    @BeforeEach
    void install() throws Exception {
        shop = new Installation(getClass().getSimpleName(), Distribution.ZIP);
        // They must differ from those that the upgrade brings.
        for (String name : List.of("backstop-postgresql.jar", "backstop.rar")) {
            try (FileSystem archive = FileSystems.newFileSystem(shop.file("deploy/" + name))) {
                Files.createFile(archive.getPath("earlier"));
            }
        }
    }

    @AfterEach
    void stop() throws Exception {
        shop.close();
    }

    List<String> guide() throws IOException {
        return shop.page("guide/several-servers.md", "Run a managed domain");
    }

    /** Waits until each instance delivers, and sees that the other does. */
    void awaitBoth() {
        for (int port : httpPorts) {
            ConsoleAccess console = shop.console(port);
            await().pollInterval(Duration.ofSeconds(1)).ignoreExceptions().untilAsserted(() ->
                    assertThat(console.get("api/fleet/ports").body()).contains("\"servers\":2,\"started\":2"));
        }
    }

    /** Returns the report of a check that passes. */
    String passTheCheck() throws InterruptedException {
        String report = shop.console(httpPorts.get(0)).run("check --fleet");
        assertThat(report).contains("for 1 port on 2 servers");
        return report;
    }

    /** Returns the fixes of a check that fails for these rules and no others. */
    List<String> failTheCheck(String... rules) throws InterruptedException {
        ConsoleAccess.Result result = shop.console(httpPorts.get(0)).attempt("check --fleet");
        List<MatchResult> findings = Pattern.compile("(?m)^(?:ERROR|WARNING) (\\w+).*\n.*\n.*\n  Fix:((?:\n    .*)*)")
                .matcher(result.out()).results().toList();
        assertThat(findings).as(result.out()).map(finding -> finding.group(1)).containsOnly(rules);
        assertThat(result.exitCode()).isOne();
        return findings.stream().map(finding -> finding.group(2).strip().replace("\n    ", "; ")).toList();
    }
}

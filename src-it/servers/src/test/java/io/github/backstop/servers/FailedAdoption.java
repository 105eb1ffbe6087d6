// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.booking.FailingStartBean;
import java.io.IOException;
import java.util.function.UnaryOperator;

/** An upgrade by {@code install} that fails after it has replaced the last release's adapter and console. */
final class FailedAdoption {
    private static final String APPLICATIONS = "\napplications:\n";
    private static final String WITH_A_BROKEN_ONE = APPLICATIONS + "  broken.jar:\n    archive: broken.jar\n";

    private FailedAdoption() { }

    /** Leaves the description file as it was. */
    static void assertGoesBack(Installation shop, String file, UnaryOperator<String> shell, String install,
            ConsoleAccess console) throws IOException, InterruptedException {
        new Archive().classes("", FailingStartBean.class).write(shop.file(file).resolveSibling("broken.jar"));
        shop.change(file, APPLICATIONS, WITH_A_BROKEN_ONE);

        assertThat(shell.apply(install + " || true")).contains("back at its earlier set-up.")
                .doesNotContain("do not work");

        await().untilAsserted(() -> assertThat(console.attempt("check").out())
                .contains("adapter " + LastRelease.VERSION, "console " + LastRelease.VERSION));
        assertThat(console.attempt("show LP.ORDERS --json").out()).contains("\"stoppedBy\":\"OPERATOR\"");
        shop.change(file, WITH_A_BROKEN_ONE, APPLICATIONS);
    }
}

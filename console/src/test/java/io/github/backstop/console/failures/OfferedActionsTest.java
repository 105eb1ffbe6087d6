// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.pages.failure.MessagePages;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.PortRoles;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.PrivacyRules;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The pages offer no action that would be refused. */
class OfferedActionsTest extends Incident {

    private static final String EDIT = "backstop.messages.edit";
    private static final String MASK = "mask card-numbers";

    @RegisterExtension
    final PrivacyRules privacy = new PrivacyRules();
    private MessagePages pages;
    private String id;

    @BeforeEach
    void failAMessage() throws Exception {
        System.setProperty(EDIT, "true");
        stoppedPort("ORDERS");
        sender.put("BOQ", Sender.text("sold out"));
        id = list(MessageQuery.ALL).get(0).id();
        pages = new MessagePages(contents, jobs, journal);
    }

    @AfterEach
    void turnEditingOff() {
        System.clearProperty(EDIT);
    }

    @Test
    void onlyAnOperatorOfAllPortsIsOfferedAMove() throws IOException {
        Caller paula = new Caller("paula", true, new PortRoles(List.of(), List.of("LP.ORDERS")));

        assertThat(pages.html(id, paula)).contains(">Resend<", ">Export<").doesNotContain(">Move<");
        assertThat(pages.list(messages, paula)).contains(">Resend<", ">Resend all<").doesNotContain(">Move");
        assertThat(pages.html(id, Http.OPERATOR)).contains(">Move<");
        assertThat(pages.list(messages, Http.OPERATOR)).contains(">Move<", ">Move all<");
    }

    @Test
    void originalsAreOfferedOnlyIfTheMaskingRulesAllowThem() throws IOException {
        privacy.set(MASK);
        assertThat(pages.html(id, Http.OPERATOR)).contains(">Resend<")
                .doesNotContain(">Download<", ">Export<", ">Edit and resend<");
        assertThat(pages.list(messages, Http.OPERATOR)).contains(">Resend all<").doesNotContain(">Export");

        privacy.set(MASK, "allow originals");
        assertThat(pages.html(id, Http.OPERATOR)).contains(">Download<", ">Export<", ">Edit and resend<");
        assertThat(pages.list(messages, Http.OPERATOR)).contains(">Export<", ">Export all<");
    }
}

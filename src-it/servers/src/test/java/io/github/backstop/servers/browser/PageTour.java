// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import java.io.IOException;
import org.assertj.core.api.SoftAssertions;

/** Photographs pages and checks that they suit a phone. It fails only at its end, so that every picture is taken. */
final class PageTour implements AutoCloseable {
    private static final int PHONE = 390;
    private static final String LOW_BUTTONS = "return [...document.querySelectorAll('main button, main .button')]"
            + ".filter(e => e.checkVisibility() && e.offsetHeight < 40).map(e => e.innerText).join()";

    private final Browser browser;
    private final String console;
    private final SoftAssertions softly = new SoftAssertions();

    PageTour(Browser browser, String console) {
        this.browser = browser;
        this.console = console;
    }

    void visit(String name, String page, String... shown) throws IOException {
        browser.visit(console + page);
        look(name, shown);
    }

    /** Looks at the page that the browser is on, once that shows these texts and has loaded its lists. */
    void look(String name, String... shown) throws IOException {
        browser.awaitText("main", shown);
        browser.awaitTrue("the lists of " + name, "return !document.body.innerText.includes('Loading')");
        browser.photographForms(name);
        browser.resize(PHONE, 800);
        softly.assertThat(browser.texts(".problem")).as(name).isEmpty();
        softly.assertThat((Long) browser.run("return document.documentElement.scrollWidth")).as(name)
                .isLessThanOrEqualTo(PHONE);
        softly.assertThat(browser.run(LOW_BUTTONS)).as("buttons of %s that are too low for a finger", name)
                .isEqualTo("");
        browser.resize(1440, 900);
    }

    @Override
    public void close() {
        softly.assertAll();
    }
}

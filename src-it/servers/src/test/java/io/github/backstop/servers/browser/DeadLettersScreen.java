// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import java.nio.file.Path;

/** The console's page of dead letters, as somebody uses it; each step leaves a picture. */
final class DeadLettersScreen {
    private final Browser browser;
    private final Path pictures;
    private int picture;

    /** @param pictures directory */
    DeadLettersScreen(Browser browser, Path pictures) {
        this.browser = browser;
        this.pictures = pictures;
    }

    void visit(String address) throws Exception {
        browser.visit(address);
    }

    private void awaitText(String selector, String... texts) throws Exception {
        browser.awaitText(selector, texts);
        browser.photograph(pictures.resolve("dead-letters-" + ++picture + ".png"));
    }

    /** So many in the list, which has the texts. */
    void awaitLetters(int count, String... texts) throws Exception {
        browser.awaitCount("#list tbody tr", count);
        awaitText("#list", texts);
    }

    /** Looks into the first one. */
    void open(String... texts) throws Exception {
        String list = browser.url();
        browser.click("#list tbody a");
        awaitText("main", texts);
        browser.visit(list);
    }

    void sendFirstBack(String said) throws Exception {
        browser.click("[data-action=redrive]");
        awaitText("#toast", said);
    }

    void fill(String field, String value) throws Exception {
        browser.type("#" + field, value);
    }

    void click(String action) throws Exception {
        browser.click("[data-action=" + action + "]");
    }

    /** All that match, and says that it is meant. */
    void sendBack() throws Exception {
        click("redrive-all");
        browser.photograph(pictures.resolve("dead-letters-question-" + ++picture + ".png"));
        browser.click("#confirm-yes");
    }

    void awaitAnswer(String said) throws Exception {
        awaitText("#answer", said);
    }

    /** Of the sending back, and what is said of it. */
    void awaitState(String state, String text) throws Exception {
        awaitText(".redrive[data-state=" + state + "]", text);
    }
}

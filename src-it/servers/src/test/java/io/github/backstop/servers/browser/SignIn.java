// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.openqa.selenium.Keys;

/** The login that every server must offer. */
final class SignIn {
    private SignIn() {
    }

    /** Follows a link to a port through the login page and the provider, and checks both on the way. */
    static void throughALink(Browser browser, String console, String server) throws IOException {
        String link = console + "port?name=LP.ORDERS";
        browser.visit("about:blank");
        browser.deleteCookies();
        browser.visit(link);
        browser.awaitText("#single-sign-on", "single sign-on");
        checkLoginPage(browser, server);
        browser.click("#single-sign-on");
        browser.type("#username", "olga");
        assertThat(browser.url()).startsWith("https://" + Keycloak.HOST);
        browser.type("#password", Keycloak.SECRET, Keys.ENTER);
        browser.awaitText(".bar", "olga");
        browser.awaitText("h1", "LP.ORDERS");
        assertThat(browser.url()).isEqualTo(link);
    }

    static void checkLoginPage(Browser browser, String server) throws IOException {
        browser.awaitTrue("the login page's styles and logo", "return document.styleSheets.length > 0 "
                + "&& [...document.styleSheets].every(sheet => sheet.cssRules.length > 0) "
                + "&& [...document.images].every(image => image.naturalWidth > 0)");
        browser.photographForms("login-" + server);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.corpus;

/** Why the bean rejects an order. One line throws them all, with one class. */
public enum Failure {
    PAID("[PAY-409] Order %d of \"%s\" is already paid"),
    UNPAID("[PAY-402] Order %d of \"%s\" is not paid"),
    UNAVAILABLE("[PAY-503] The provider is unavailable for order %d of \"%s\"");

    private final String template;

    Failure(String template) {
        this.template = template;
    }

    String text(int number, String customer) {
        return template.replace("%d", String.valueOf(number)).replace("%s", customer);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

/** Java EE 8's features, whose REST runtime is another product than Jakarta's. */
class LibertyJavaxConsoleIT extends LibertyDeadLettersIT {
    @Override
    Edition edition() {
        return Edition.JAVAX;
    }
}

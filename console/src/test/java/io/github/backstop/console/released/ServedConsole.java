// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import jakarta.servlet.ServletException;
import java.io.IOException;

/** A console for the ports of this JVM, with an operator logged in. */
interface ServedConsole extends AutoCloseable {

    Exchange.Answer serve(Exchange.Request request) throws IOException, ServletException;

    /** The id of a failed message on BOQ. It differs from run to run. */
    String failedMessage();

    @Override
    void close();
}

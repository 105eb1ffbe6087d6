// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;

/** The two APIs of IBM's client, which must behave alike. */
enum ClientApi {
    JMS, BASE;

    void connect(Map<String, String> properties) throws Exception {
        connect(properties, "");
    }

    void connect(Map<String, String> properties, String queueManagerId) throws Exception {
        if (this == JMS) {
            new MqConnector(properties).xaConnection(queueManagerId).close();
        } else {
            new MqConnector(properties).baseConnection(queueManagerId).disconnect();
        }
    }

    /** Returns the stack trace of the expected failure, as a log would show it. */
    String failure(Map<String, String> properties) {
        Throwable thrown = catchThrowable(() -> connect(properties));
        assertThat(thrown).as("failure of %s", this).isNotNull();
        StringWriter trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        return trace.toString();
    }
}

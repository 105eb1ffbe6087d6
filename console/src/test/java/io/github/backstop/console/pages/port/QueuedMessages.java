// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.ports.Ports;
import java.io.IOException;
import javax.management.MBeanServer;

/** Does the container's injection. */
public final class QueuedMessages {

    private QueuedMessages() {
    }

    public static String page(MBeanServer server, String port, String id) throws IOException {
        PortsServlet servlet = new PortsServlet();
        servlet.ports = new Ports(server);
        Http http = Http.get("/port/message", null).parameter("name", port).parameter("id", id).as(Http.OPERATOR);
        servlet.doGet(http.request(), http.response());
        return http.body.toString();
    }
}

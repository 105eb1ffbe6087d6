// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb.app;

import io.github.backstop.bench.process.Line;
import jakarta.jms.JMSException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Carries out the benchmark's commands inside the server. */
@WebServlet("/control")
public class ControlServlet extends HttpServlet {

    private static final long serialVersionUID = 1;
    private static final MBeanServer JMX = ManagementFactory.getPlatformMBeanServer();

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain");
        try {
            response.getWriter().print(perform(Line.parse(request.getReader().readLine())));
        } catch (JMSException | JMException | SQLException | NamingException | InterruptedException
                | RuntimeException e) {
            response.setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
            e.printStackTrace(response.getWriter());
        }
    }

    private static String perform(Line line)
            throws JMSException, JMException, SQLException, NamingException, InterruptedException {
        switch (line.verb()) {
            case "expect" -> Meter.expect((int) line.number("messages"));
            case "release" -> Meter.current().release();
            case "journal" -> System.setProperty("backstop.journal.enabled", line.text("enabled"));
            case "count" -> PortReads.begin();
            case "table" -> createTable();
            case "loop" -> BareLoop.start((int) line.number("port"), line.text("queue"), (int) line.number("sessions"));
            case "start" -> JMX.invoke(port(line), line.verb(), null, null);
            default -> {
                return answer(line);
            }
        }
        return "";
    }

    @SuppressWarnings("BanJNDI") // the name is a constant
    private static void createTable() throws SQLException, NamingException {
        DataSource rows = InitialContext.doLookup("jdbc/rows");
        try (Connection database = rows.getConnection(); Statement create = database.createStatement()) {
            create.execute("create table orders (number int)");
        }
    }

    private static String answer(Line line) throws JMException, NamingException, InterruptedException {
        return switch (line.verb()) {
            case "rate" -> Double.toString(Meter.current().awaitRate());
            case "allocate" -> Double.toString(AllocatingBean.measureBeside((int) line.number("sessions"),
                    line.text("factory"), (int) line.number("times")));
            case "latencies" -> Meter.current().latencies();
            case "deliveries" -> DeliveryLog.of(line.text("queue"));
            case "state" -> JMX.getAttribute(port(line), "State").toString();
            case "reads" -> Long.toString(PortReads.end());
            case "jvm" -> JMX.getAttribute(new ObjectName("java.lang", "type", line.text("type")), line.text("name"))
                    .toString();
            case "threads" -> Integer.toString(ManagementFactory.getThreadMXBean().getThreadCount());
            case "heap" -> {
                System.gc();
                System.gc();
                yield Long.toString(ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
            }
            default -> throw new IllegalArgumentException("unknown command: " + line);
        };
    }

    private static ObjectName port(Line line) throws JMException {
        return new ObjectName("io.github.backstop:type=ListenerPort,name=" + ObjectName.quote(line.text("port")));
    }
}

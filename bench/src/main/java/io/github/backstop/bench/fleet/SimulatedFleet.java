// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.fleet;

import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.console.pages.html.Link;
import io.github.backstop.console.pages.html.Templates;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.pages.port.Overview;
import io.github.backstop.console.pages.port.PortRows;
import io.github.backstop.console.security.Caller;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.PortActivity;
import io.github.backstop.fleet.ports.Ports;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.sql.DataSource;

/** One real console without HTTP. The other servers are rows in the database, copied from what it publishes. */
final class SimulatedFleet implements AutoCloseable {
    static final int PORTS = 100;

    private static final String OTHERS = "'simulated-' || number";
    private static final long WAITING = 7;

    private final int servers;
    private final int elsewhere;
    private final DataSource database;
    private final Journal journal;
    private final Fleet fleet;
    private final FailureServices failures;
    private final PortRows rows;

    /** The management interface of a simulated port. */
    public interface Named {
        String getName();
    }

    /** Answers at no cost, so that slow ports cannot hide what the number of servers adds. */
    private static final class StartedPort extends StandardMBean implements Named {
        private final String name;

        StartedPort(String name) {
            super(Named.class, false);
            this.name = name;
        }

        @Override
        public AttributeList getAttributes(String[] names) {
            return new AttributeList(List.of(new Attribute("Name", name), new Attribute("State", "STARTED")));
        }

        @Override
        public Object invoke(String operation, Object[] arguments, String[] signature) {
            return null;
        }

        @Override
        public String getName() {
            return name;
        }
    }

    /** @param elsewhere how many of the other servers' ports the real one lacks; it has as many that they lack */
    SimulatedFleet(int servers, int elsewhere, Schemas postgres, Path directory) throws JMException, SQLException {
        this.servers = servers;
        this.elsewhere = elsewhere;
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        for (int i = 0; i < PORTS; i++) {
            jmx.registerMBean(new StartedPort("LP." + i),
                    new ObjectName("io.github.backstop:type=ListenerPort,name=" + ObjectName.quote("LP." + i)));
        }
        String schema = "fleet" + servers + "_" + elsewhere;
        database = postgres.createSchema(schema);
        Properties properties = new Properties();
        Map.of("serverName", "real", "dataSource", schema, "directory", directory.resolve(schema).toString())
                .forEach((name, value) -> properties.setProperty("backstop.journal." + name, value));
        journal = Journal.start(properties, jmx);
        fleet = new Fleet(jmx, journal.database());
        failures = new FailureServices(MBeanServerFactory.newMBeanServer(), journal, directory, Instant::now);
        Ports ports = new Ports(jmx);
        rows = new PortRows(ports, new PortActivity(), failures.messages(), fleet);
        fleet.view();
        addOthers();
    }

    private void addOthers() throws SQLException {
        String numbers = " generate_series(2, " + servers + ") number";
        try (Connection connection = database.getConnection()) {
            Sql.update(connection, "insert into backstop_server select " + OTHERS + ", " + OTHERS + ", now() from"
                    + numbers);
            Sql.update(connection, "insert into backstop_port select (jsonb_populate_record(port, "
                    + "jsonb_build_object('server', " + OTHERS + "))).* from (select p as port from backstop_port p) "
                    + "own," + numbers);
            Sql.update(connection, "update backstop_port set port = 'OTHER.' || port where server like 'simulated-%' "
                    + "and substr(port, 4)::integer < ?", elsewhere);
        }
    }

    /** Writes what the other servers would in one second, if all their ports were busy, and their queue figures. */
    void report() throws SQLException {
        try (Connection connection = database.getConnection()) {
            Sql.update(connection, "update backstop_server set seen_at = now() where id like 'simulated-%'");
            Sql.update(connection, "update backstop_port set committed = committed + 1 "
                    + "where server like 'simulated-%'");
            // In the console's order of rows, which rules out a deadlock. Each port has a backout queue of its own.
            Sql.update(connection, "insert into backstop_port_queues (port, server, read_at, waiting, backed_out, "
                    + "dead_lettered, oldest, cause, cause_count, queues, own) select port, server, now(), ?, 3, 0, "
                    + "now(), 'IllegalStateException', 3, total, total from (select port, server, concat_ws(chr(31), "
                    + "'QM1', port || '.BACKOUT', 'false', '3') as total from backstop_port where port like 'OTHER.%' "
                    + "and server = 'simulated-2') answers order by port collate \"C\" "
                    + "on conflict (port) do update set read_at = now()", WAITING);
        }
    }

    /** Makes the page, and returns whether it counts every server and has the other servers' queue figures. */
    boolean overview() throws IOException {
        Overview overview = rows.overview(new Visit(Link.to("./"), new Caller("bench", true),
                new Requester("bench", true), ""), journal.status());
        PrintWriter html = new PrintWriter(new StringWriter());
        Templates.send((HttpServletResponse) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {HttpServletResponse.class},
                (self, method, arguments) -> method.getName().equals("getWriter") ? html : null),
                new View("overview/page", overview));
        return overview.rows().stream().mapToInt(row -> row.fleet().servers()).sum() == servers * PORTS
                && overview.rows().stream().filter(row -> row.waiting().value() == WAITING).count() == elsewhere;
    }

    /** Returns a second console without ports, which has read nothing yet. */
    Fleet newcomer() {
        return new Fleet(MBeanServerFactory.newMBeanServer(), journal.database());
    }

    @Override
    public void close() {
        fleet.close();
        failures.close();
        journal.close();
    }
}

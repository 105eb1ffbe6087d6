// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.member.StopRules.Step;
import io.github.backstop.fleet.ports.PortCommand;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.spi.InitialContextFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random stops, starts, boots and outages of two fleet members on PostgreSQL. Ports start before their consoles. */
@Tag("console")
@Isolated
class StopSequencesTest {
    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();
    private static final int STEPS = 40;

    @TempDir
    private Path directory;

    /** Has the data source under every name. */
    public static final class Naming implements InitialContextFactory {
        private static volatile boolean down;

        @Override
        public Context getInitialContext(Hashtable<?, ?> environment) throws NamingException {
            if (down) {
                throw new NamingException("the database is down");
            }
            return (Context) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Context.class},
                    (self, method, arguments) -> method.getName().equals("lookup") ? POSTGRES.dataSource() : null);
        }
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachServerFollowsTheRules(int seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        try (TwoServers servers = new OnPostgres()) {
            for (int i = 0; i < STEPS; i++) {
                List<Step> steps = servers.rules.possibleSteps();
                servers.take(steps.get(random.nextInt(steps.size())));
            }
        }
    }

    private record Member(Journal journal, Fleet fleet) { }

    private final class OnPostgres extends TwoServers {
        private final Map<ServerWithPort, Member> members = new HashMap<>();

        OnPostgres() {
            super(directory);
        }

        @Override
        void boot(ServerWithPort server) {
            Map<String, String> properties = Map.of("backstop.journal.dataSource", "jdbc/journal",
                    "backstop.journal.directory", directory.resolve(server.name).toString(),
                    "backstop.fleet.waitSeconds", "600", Context.INITIAL_CONTEXT_FACTORY, Naming.class.getName());
            Naming.down = rules.outage;
            properties.forEach(System::setProperty);
            try {
                server.deploy();
            } finally {
                properties.keySet().forEach(System::clearProperty);
            }
            Journal journal = POSTGRES.journal(server.name, server.jmx, directory);
            POSTGRES.cut(server.name, rules.outage);
            members.put(server, new Member(journal, new Fleet(server.jmx, journal.database())));
        }

        @Override
        void shutDown(ServerWithPort server) {
            Member member = members.remove(server);
            member.fleet().close();
            server.undeploy();
            POSTGRES.cut(server.name, false);
            member.journal().close();
            // One that could not say that it left would count as present for some seconds more.
            POSTGRES.sql("update backstop_server set seen_at = seen_at - interval '1 minute' where name = '"
                    + server.name + "'");
        }

        @Override
        void everywhere(ServerWithPort from, PortCommand verb) {
            members.get(from).fleet().everywhere(verb, List.of(ServerWithPort.PORT), "olga").values()
                    .forEach(CommandOutcome::require);
        }

        @Override
        void settle(Runnable comparison) {
            members.keySet().forEach(server -> POSTGRES.cut(server.name, rules.outage));
            await().until(() -> members.values().stream()
                    .allMatch(member -> member.fleet().view().problem().isEmpty() != rules.outage));
            await().untilAsserted(comparison::run);
        }
    }
}

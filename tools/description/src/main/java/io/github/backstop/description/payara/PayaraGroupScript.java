// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.server.ServerObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The plan for a deployment group, with what the distribution's {@code setup/domain} gives each instance. */
public final class PayaraGroupScript {
    public static final String FILE = "payara-group.sh";

    private static final String START = """
            #!/bin/sh
            # Installs the adapter, the resources and the console on a deployment group; see docs/reference/domains.md.
            set -e
            if [ $# -lt 2 ] || [ $# -gt 3 ]; then
              echo 'Usage: sh payara-group.sh GROUP CONFIG [POSTGRESQL_DRIVER_FOR_THE_JOURNAL]' >&2
              exit 2
            fi
            # First, so that a wrong name or an adapter that is already there leaves the domain unchanged.
            asadmin get "configs.config.$2.name"
            asadmin deploy --target "$1" --name backstop backstop.rar
            """;
    private static final String CONSOLE = """
            if [ $# -eq 3 ]; then
              asadmin add-library "$3"
              asadmin create-jdbc-connection-pool --restype javax.sql.DataSource \
            --datasourceclassname org.postgresql.ds.PGSimpleDataSource --isconnectvalidatereq=true \
            --validationmethod table --validationtablename pg_am --property 'serverName=${ENV\\=JOURNAL_HOST}\
            :portNumber=${ENV\\=JOURNAL_PORT}:databaseName=${ENV\\=JOURNAL_NAME}:user=${ENV\\=JOURNAL_USER}\
            :password=${ENV\\=JOURNAL_PASSWORD}:socketTimeout=60' backstop-journal
              asadmin create-jdbc-resource --connectionpoolid backstop-journal jdbc/backstop-journal
              asadmin create-resource-ref jdbc/backstop-journal
              asadmin create-system-properties --target "$2" backstop.journal.dataSource=jdbc/backstop-journal
            else
              echo 'The instances share no journal, so each console shows only its own ports.' >&2
            fi
            asadmin deploy backstop-no-rar.ear
            """;

    private PayaraGroupScript() { }

    public static String of(Installation plan) {
        List<ServerObject> objects = PayaraObjects.of(plan);
        return START + AsadminCommands.configuration(objects)
                .map(setting -> "asadmin set \"configs.config.$2." + setting + "\"\n").collect(Collectors.joining())
                + AsadminCommands.nodeId("\"$2\"") + AsadminCommands.jvmOptions(objects, "\"$2\"")
                + "export AS_ADMIN_TARGET=\"$2\"\n" + AsadminCommands.systemProperties(objects)
                + "export AS_ADMIN_TARGET=\"$1\"\n"
                + AsadminCommands.lines(AsadminCommands.resources(objects).stream()
                        .flatMap(PayaraGroupScript::withReference))
                + CONSOLE;
    }

    /** Payara does not give a group the resources that are created with it as their target. */
    private static Stream<List<String>> withReference(List<String> command) {
        return !command.get(0).matches("create-(admin-object|\\w+-resource)") ? Stream.of(command) : Stream.of(command,
                Asadmin.command(List.of("create-resource-ref"), command.get(command.size() - 1)));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.servers.booking.LedgerEntryBean;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/**
 * A team that has copied the example and filled it in, and whose queue manager and database check its passwords. It
 * edits nothing but the directory {@code shop}.
 */
final class DescribedShop implements AutoCloseable {
    static final String FILE = "shop/backstop.yaml";
    static final String SECRETS = "shop/secrets.env";
    static final String DRIVER = "shop/drivers/postgresql.jar";

    final Installation shop;
    private final CheckedLogins logins;

    /** The file has the example's port, LP.ORDERS. */
    DescribedShop(String name, Path temporary) throws IOException, SQLException {
        logins = new CheckedLogins(temporary);
        shop = logins.install(name, Distribution.ZIP, password("store"));
        logins.setMqPassword(password("mq"));
        logins.setDatabasePassword(password("db"));
        shop.database().execute("create table ledger (body text, build text, driver text);"
                + "grant all on ledger to clerk");
        run("cp -R setup/example shop; mkdir shop/drivers; cp deploy/sample.jar orders.p12 trust.p12 shop; "
                + "mv deploy/postgresql.jar shop/drivers");
        shop.change(FILE, "(1414)", "(" + shop.site().mqPort() + ")");
        shop.change(FILE, "5432", String.valueOf(shop.database().port()));
        shop.change(FILE, "databaseName: shop", "databaseName: postgres");
        shop.change(FILE, "user: shop", "user: clerk");
        setSecret("MQ_PASSWORD", password("mq"));
        setSecret("MQ_STORE_PASSWORD", password("store"));
        setSecret("DB_PASSWORD", password("db"));
        setSecret("OPERATOR_PASSWORD", Files.readString(shop.file("password")));
    }

    private static String password(String name) {
        return CheckedLogins.SECRET + " $HOME:a=b'c&" + name;
    }

    void setSecret(String name, String value) throws IOException {
        Path file = shop.file(SECRETS);
        Files.writeString(file, Files.readString(file).replaceFirst("(?m)^(# )?" + name + "=.*",
                Matcher.quoteReplacement(name + "=" + Installation.quoted(value))));
    }

    /** Adds the port LP.QUEUE and the application queue.jar to the file, and the port's queues to the queue manager. */
    void addPort(String queue, boolean keepOrder) throws IOException {
        String commands = Files.readString(shop.file("setup/production/queues.mqsc")).replace("+\n", "");
        shop.queues().mqsc(commands.lines().filter(line -> line.matches("(DEFINE QLOCAL|SET AUTHREC).*ORDERS.*"))
                .map(line -> line.replace("ORDERS", queue)).collect(Collectors.joining("\n")));
        shop.change(FILE, "\nports:\n", """

                ports:
                  LP.%1$s:
                    connectionFactoryLookup: jms/backstop
                    queueName: %1$s
                    profile: production
                    keepOrder: %2$s
                """.formatted(queue, keepOrder));
        shop.change(FILE, "\napplications:\n", """

                applications:
                  %1$s.jar:
                    archive: %1$s-1.jar
                    modules:
                      %1$s.jar:
                        beans:
                          LedgerEntryBean:
                            port: LP.%2$s
                            references:
                              jdbc/ledger: jdbc/shop
                """.formatted(queue.toLowerCase(Locale.ROOT), queue));
        build(queue, 1);
    }

    /** Builds the queue's application for javax under a new name, and names that in the file. */
    void release(String queue, int build, Class<?>... further) throws IOException {
        build(queue, build, further);
        String name = queue.toLowerCase(Locale.ROOT);
        Files.writeString(shop.file(FILE),
                Files.readString(shop.file(FILE)).replaceFirst(name + "-\\d+\\.jar", name + "-" + build + ".jar"));
    }

    private void build(String queue, int build, Class<?>... further) throws IOException {
        Path jakarta = new Archive().classes("", LedgerEntryBean.class).classes("", further)
                .text(LedgerEntryBean.class.getPackageName().replace('.', '/') + "/build.txt", String.valueOf(build))
                .write(shop.file("jakarta.jar"));
        WebSphereCell.toJavax(jakarta, shop.file("shop/" + queue.toLowerCase(Locale.ROOT) + "-" + build + ".jar"));
    }

    /** Puts the manual's entries for a shared journal into the file. */
    void addTheJournal() throws IOException, SQLException {
        shop.database().execute("grant create on schema public to clerk");
        String[] sections = Files.readString(shop.file("docs/reference/journal.md"))
                .replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1").split("dataSources:\n");
        shop.change(FILE, "\ndataSources:\n", "\n" + sections[0] + "dataSources:\n" + sections[1]
                .replace("5432", String.valueOf(shop.database().port())).replace("Name: backstop", "Name: postgres")
                .replace("user: backstop", "user: clerk").replace("JOURNAL_PASSWORD", "DB_PASSWORD"));
    }

    void changeThePasswords() throws IOException, SQLException {
        setThePasswords("new ");
    }

    void setThePasswords(String part) throws IOException, SQLException {
        logins.setMqPassword(password(part + "mq"));
        setSecret("MQ_PASSWORD", password(part + "mq"));
        logins.setDatabasePassword(password(part + "db"));
        setSecret("DB_PASSWORD", password(part + "db"));
    }

    /** Everybody can read the files with the commands' output, so this also finds a secret that was printed. */
    void assertOnlyTheOwnerReadsSecrets() {
        assertThat(run("grep -rlF --exclude='*.[jrew]ar' -e " + CheckedLogins.SECRET + " -e '" + Chat.HOOK
                + "' . | grep -vxF -e ./setup/production/settings.sh -e ./examples/orders/setup/keys.sh").lines())
                .isNotEmpty().allSatisfy(name -> assertThat(isPrivate(shop.file(name).normalize())).as(name).isTrue());
    }

    private boolean isPrivate(Path path) throws IOException {
        return !path.equals(shop.site().directory()) && (isPrivate(path.getParent())
                || PosixFilePermissions.toString(Files.getPosixFilePermissions(path)).endsWith("------"));
    }

    void replaceTheDriver() throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(shop.file(DRIVER))) {
            Files.writeString(jar.getPath("org/postgresql/geometric/fixes.txt"), "a newer driver");
        }
    }

    String run(String script) {
        return logins.run(script);
    }

    @Override
    public void close() throws IOException, SQLException {
        shop.close();
    }
}

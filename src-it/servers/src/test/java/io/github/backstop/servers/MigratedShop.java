// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.golive.Booked;
import io.github.backstop.servers.golive.BookingBean;
import io.github.backstop.servers.golive.PayingBean;
import io.github.backstop.servers.golive.PricingBean;
import io.github.backstop.servers.golive.Rows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A cell with three beans, on a queue manager that checks passwords and grants, and the guide's steps for it. */
final class MigratedShop implements AutoCloseable {
    static final String OUTPUT = "out/node1.server1";
    private static final Path FILES = Path.of("src/test/resources/migration/go-live");

    final Installation shop;
    private final CheckedLogins logins;

    MigratedShop(String name, Path temporary) throws IOException, SQLException {
        this(name, temporary, Distribution.ZIP);
    }

    MigratedShop(String name, Path temporary, Path zip) throws IOException, SQLException {
        logins = new CheckedLogins(temporary);
        shop = logins.install(name, zip, password("store"));
        logins.setMqPassword(password("mq"));
        logins.setDatabasePassword(password("db"));
        shop.queues().mqsc(Files.readString(FILES.resolve("old.mqsc")));
        shop.database().execute("""
                create table booked (id text primary key, body integer);
                create table payment (body integer); create table price (body integer);
                grant all on booked, payment, price to clerk""");
        writeCell();
    }

    private static String password(String name) {
        return CheckedLogins.SECRET + " $HOME:a=b'c&" + name;
    }

    private void writeCell() throws IOException {
        Site site = shop.site();
        site.copy(FILES.resolve("cell"), "cell");
        site.write(Files.readString(FILES.resolveSibling("cell/security.xml"))
                .replace("node1/returns\" userId=\"returns", "node1/clerk\" userId=\"clerk"), "cell/security.xml");
        WebSphereCell.writeVariables(site, shop.database().port(), shop.file("deploy"));
        Path beans = new Archive()
                .classes("", Booked.class, BookingBean.class, PayingBean.class, PricingBean.class, Rows.class)
                .file("META-INF/", FILES.resolve("ibm-ejb-jar-bnd.xml"))
                .file("META-INF/", FILES.resolve("persistence.xml")).write(shop.file("beans.jar"));
        WebSphereCell.toJavax(new Archive().file("", beans).write(shop.file("jakarta.ear")),
                Files.createDirectories(shop.file("cell/applications/shop.ear")).resolve("shop.ear"));
    }

    /** Runs migrate, and fills in what it has left blank. */
    void migrate(String options) throws IOException {
        run("bin/backstop migrate cell out" + options);
        Map<String, String> values = Map.of("MQ_NODE1_ORDERS_PASSWORD", password("mq"),
                "MQ_NODE1_CLERK_PASSWORD", password("db"), "MQ_JMS_CF_SSLPEERNAME", "CN=QM1",
                "MQ_KEYS_FILE", shop.file("orders.p12").toString(), "MQ_KEYS_PASSWORD", password("store"),
                "MQ_TRUST_FILE", shop.file("trust.p12").toString(), "MQ_TRUST_PASSWORD", password("store"),
                "OPERATOR_PASSWORD", Files.readString(shop.file("password")));
        Path secrets = shop.file(OUTPUT + "/secrets.env");
        Files.writeString(secrets, Pattern.compile("(?m)^(\\w+)=$").matcher(Files.readString(secrets))
                .replaceAll(blank -> {
                    assertThat(values).containsKey(blank.group(1));
                    return Matcher.quoteReplacement(blank.group() + Installation.quoted(values.get(blank.group(1))));
                }));
    }

    void handOverTheMqsc() throws IOException {
        // The MQ administrator decides that this user may read the topic's backout queue.
        shop.queues().mqsc(Files.readString(shop.file(OUTPUT + "/production.mqsc"))
                .replace("* SET AUTHREC PROFILE('TOPIC.prices.BOQ')", "SET AUTHREC PROFILE('TOPIC.prices.BOQ')"));
    }

    /** Does what the MQSC asks of the administrator for a durable subscriber. */
    void completeTheSubscription() throws IOException {
        List<String> commands = Files.readAllLines(shop.file(OUTPUT + "/production.mqsc")).stream()
                .filter(line -> line.matches("\\* (DEFINE SUB\\('|SET AUTHREC PROFILE\\('<DEST of).*"))
                .map(line -> line.substring(2)).toList();
        assertThat(commands).hasSize(2);
        shop.queues().mqsc(commands.get(0));
        shop.queues().mqsc(commands.get(1).replaceFirst("<.*>", shop.queues().subscriptionQueue()));
    }

    /** Returns the command that installs the migrated file with this build. */
    String install(String arguments) {
        return "\"$NEW\"/bin/backstop install --file " + OUTPUT + "/backstop.yaml " + arguments;
    }

    /** PostgreSQL checks the deferred constraint while it prepares, and waits there for the rival row. */
    void killDuringAPrepare(Runnable kill) throws SQLException {
        shop.database().execute("alter table payment add unique (body) deferrable initially deferred");
        try (Connection rival = shop.database().connect(); Statement statement = rival.createStatement()) {
            rival.setAutoCommit(false);
            statement.execute("insert into payment values (8)");
            shop.queues().send("SHOP.PAYMENTS", List.of("8"));
            await().until(() -> !shop.database().query("select pid from pg_locks where not granted").isEmpty());
            kill.run();
        }
        await().until(() -> shop.database().inDoubt().size() == 1);
    }

    String run(String script) {
        return logins.run(script);
    }

    @Override
    public void close() throws IOException, SQLException {
        shop.close();
    }
}

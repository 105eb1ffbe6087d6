// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerLocation;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Liberty's files, with a stand-in for its command that logs a start. */
class LibertyDriverTest {
    private static final ServerObject PORT = ServerObject.of(Kind.PORT, "lp/orders",
            Map.of("listenerPort", "LP.ORDERS", "description", "<\"a\" & 'b'>"));
    private static final ServerObject FACTORY = ServerObject.of(Kind.FACTORY, "jms/backstop",
            Map.of("type", "ConnectionFactory", "name", "pool", "poolSize", "7", "password", "${env.MQ_PASSWORD}"));

    @TempDir
    Path home;
    private Path server;

    @BeforeEach
    void installLiberty() throws IOException {
        server = Files.createDirectories(home.resolve("usr/servers/shop"));
        Path program = Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("server"), """
                #!/bin/sh
                [ "$1" = start ] || exit 1
                mkdir -p logs; cat ../../../start.log >> logs/messages.log
                """);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(home.resolve("start.log"), """
                [1/9/27] A CWWKZ0001I: Application backstop-no-rar started in 1.2 seconds.
                [1/9/27] A CWWKZ0001I: Application shop started in 0.4 seconds.
                [1/9/27] A CWWKF0011I: The shop server is ready to run a smarter planet.
                """);
    }

    private List<ServerObject> oneOfEachKind() throws IOException {
        Path jar = Files.writeString(home.resolve("any.jar"), "content");
        return List.of(PORT, FACTORY, setting("feature mdb-4.0", Map.of()),
                setting("transaction", Map.of("recoverOnStartup", "true")),
                setting("JNDI string shop/limit", Map.of("value", "42")),
                setting("system property shop.mode", Map.of("value", "a=b")),
                ServerObject.of(Kind.DESTINATION, "jms/a", Map.of("type", "Topic", "baseTopicName", "a")),
                ServerObject.of(Kind.DESTINATION, "jms/b", Map.of("type", "MQQueue", "baseQueueName", "B")),
                ServerObject.of(Kind.ACTIVATION, "shop/Bean", Map.of("listenerPortJndi", "lp/orders")),
                ServerObject.of(Kind.ADAPTER, "backstop", Map.of("location", "${server.config.dir}/backstop.rar",
                        "profile", "production")).withFiles(List.of(jar)),
                ServerObject.of(Kind.CONSOLE, "backstop",
                        Map.of("location", "${server.config.dir}/backstop-no-rar.ear")).withFiles(List.of(jar)),
                ServerObject.of(Kind.APPLICATION, "shop.ear", Map.of("location", "shop.ear", "classProviderRef",
                        "backstop")).withFiles(List.of(jar)),
                ServerObject.of(Kind.DATA_SOURCE, "jdbc/shop", Map.of("poolName", "shop", "class", "a.XA", "xa", "true",
                        "drivers", "${server.config.dir}/drivers/a.jar", "poolSize", "5", "user", "shop"))
                        .withFiles(List.of(jar)));
    }

    /** Release 0.15.0 wrote these files. Never change them. */
    @Test
    void aStoredConfigurationIsReadWhole() throws Exception {
        for (String name : List.of("defaults/backstop.xml", "defaults/jvm.options")) {
            PrivateFiles.copy(Path.of("src/test/resources/released/0.15.0/liberty", name),
                    server.resolve("configDropins/" + name));
        }
        Files.writeString(server.resolve("server.xml"), "<server/>");
        for (String archive : List.of("backstop.rar", "backstop-no-rar.ear", "apps/shop.ear", "drivers/a.jar")) {
            PrivateFiles.write(server.resolve(archive), "content");
        }
        List<ServerObject> objects = oneOfEachKind();

        assertThat(driver().read(objects)).usingRecursiveFieldByFieldElementComparatorIgnoringFields("files")
                .containsExactlyInAnyOrderElementsOf(objects);
    }

    @Test
    void eachKindOfObjectIsReadAsItWasWrittenAndCanBeRemoved() throws Exception {
        List<ServerObject> objects = oneOfEachKind();

        apply(objects.stream().map(object -> new Change(Optional.empty(), Optional.of(object), true)).toList());

        List<ServerObject> found = driver().read(objects);
        assertThat(found).usingRecursiveFieldByFieldElementComparatorIgnoringFields("files")
                .containsExactlyInAnyOrderElementsOf(objects);
        assertThat(found.stream().flatMap(object -> object.files().stream())).hasSize(4)
                .allSatisfy(file -> assertThat(file).startsWith(server).hasContent("content"));

        assertThat(Files.getPosixFilePermissions(server.resolve("workarea"))).as("it caches the secrets")
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));

        apply(found.stream().map(object -> new Change(Optional.of(object), Optional.empty(), false)).toList());
        assertThat(driver().read(objects)).isEmpty();
    }

    @Test
    void anObjectIsChangedWhereItIsAndKeepsItsIdAndWhatTheFileCannotSay() throws Exception {
        Path serverXml = Files.writeString(server.resolve("server.xml"), """
                <!-- ours -->
                <server>
                  <jmsConnectionFactory id="backstopFactory" jndiName="jms/backstop" recoveryAuthDataRef="login">
                    <connectionManager maxIdleTime="5m"/><properties.backstop channel="OLD"/>
                  </jmsConnectionFactory>
                  <include location="${server.config.dir}/ports.xml"/>
                </server>""");
        Files.writeString(server.resolve("ports.xml"), """
                <server><adminObject id="p" jndiName="lp/orders"><properties.backstop retryFor="1"/></adminObject>
                </server>""");
        PrivateFiles.write(server.resolve("configDropins/overrides/more.xml"),
                "<server><adminObject id='p'><properties.backstop retryFor='2'/></adminObject></server>");
        Files.setPosixFilePermissions(serverXml, PosixFilePermissions.fromString("rw-rw----"));
        List<ServerObject> before = driver().read(List.of());
        assertThat(before.get(1).properties()).isEqualTo(Map.of("retryFor", "2"));

        apply(List.of(new Change(Optional.of(before.get(0)), Optional.of(FACTORY), false),
                new Change(Optional.of(before.get(1)), Optional.of(PORT), false)));

        assertThat(driver().read(List.of())).containsExactly(FACTORY, PORT);
        assertThat(Files.readString(serverXml)).contains("<!-- ours -->", "id=\"backstopFactory\"",
                "recoveryAuthDataRef=\"login\"", "maxIdleTime=\"5m\"");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(serverXml))).isEqualTo("rw-rw----");
    }

    @Test
    void aFileThatOtherServersIncludeIsNotChanged() throws Exception {
        Files.writeString(server.resolve("server.xml"), "<server><include location='../../../all.xml'/></server>");
        Files.writeString(home.resolve("all.xml"),
                "<server><adminObject jndiName='lp/orders'><properties.backstop/></adminObject></server>");
        Change change = new Change(Optional.of(driver().read(List.of()).get(0)), Optional.of(PORT), false);

        assertThatThrownBy(() -> driver().validate(work(List.of(change), Map.of())))
                .hasMessageContaining("which other servers may include too");
    }

    @Test
    void anArchiveThatOtherServersMayUseIsNotOverwritten() throws Exception {
        Path old = Files.writeString(home.resolve("backstop.rar"), "0.14.0");
        Path newer = Files.writeString(home.resolve("newer.rar"), "0.15.0");
        Files.writeString(server.resolve("server.env"), "BACKSTOP_HOME=" + home + "\n");
        Files.writeString(server.resolve("server.xml"),
                "<server><resourceAdapter id='backstop' location='${BACKSTOP_HOME}/backstop.rar'/></server>");
        ServerObject found = driver().read(List.of()).get(0);

        apply(List.of(new Change(Optional.of(found), Optional.of(found.withFiles(List.of(old))), true)));
        assertThat(driver().read(List.of())).as("the same archive stays where it is").containsExactly(found);

        apply(List.of(new Change(Optional.of(found), Optional.of(found.withFiles(List.of(newer))), true)));
        assertThat(old).hasContent("0.14.0");
        assertThat(driver().read(List.of()).get(0).files().get(0)).startsWith(server).hasContent("0.15.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/gone/deploy", "${SET_BY_THE_SERVICE}"})
    void anAdapterWhoseArchiveIsNotFoundStillShowsItsSettings(String directory) throws Exception {
        Files.writeString(server.resolve("server.xml"), """
                <server><resourceAdapter id="backstop" location="%s/backstop.rar">
                  <properties.backstop profile="production"/>
                </resourceAdapter></server>""".formatted(directory));

        assertThat(driver().read(List.of())).singleElement()
                .satisfies(adapter -> assertThat(adapter.properties()).containsEntry("profile", "production"));
    }

    @Test
    void anApplicationKeepsItsElementWhenItGetsItsArchive() throws Exception {
        Path serverXml = Files.writeString(server.resolve("server.xml"), """
                <server><application location="shop.ear" context-root="/buy">
                  <application-bnd><security-role name="clerk"/></application-bnd>
                </application></server>""");
        ServerObject shop = ServerObject.of(Kind.APPLICATION, "shop.ear", Map.of("location", "shop.ear"))
                .withFiles(List.of(home.resolve("start.log")));
        assertThat(driver().read(List.of(shop))).isEmpty();

        apply(List.of(addition(shop)));

        assertThat(serverXml).content().contains("/buy", "clerk");
        assertThat(driver().read(List.of(shop))).hasSize(1);
    }

    @Test
    void anApplicationOfAllServersIsFoundAndGetsItsNewBuildAlone() throws Exception {
        Path shared = home.resolve("usr/shared/apps/shop.ear");
        PrivateFiles.write(shared, "build 1");
        Files.writeString(server.resolve("server.xml"), "<server><application location='shop.ear'/></server>");
        ServerObject shop = ServerObject.of(Kind.APPLICATION, "shop.ear", Map.of("location", "shop.ear"))
                .withFiles(List.of(Files.writeString(home.resolve("new.ear"), "build 2")));
        List<ServerObject> found = driver().read(List.of(shop));
        assertThat(found).flatExtracting(ServerObject::files).containsExactly(shared);

        apply(List.of(new Change(Optional.of(found.get(0)), Optional.of(shop), true)));

        assertThat(shared).hasContent("build 1");
        assertThat(driver().read(List.of(shop)).get(0).files().get(0)).hasContent("build 2");
    }

    @Test
    void anUnpackedApplicationIsRefusedBeforeTheServerIsTouched() throws Exception {
        ServerObject shop = ServerObject.of(Kind.APPLICATION, "shop.ear", Map.of("location", "shop.ear"))
                .withFiles(List.of(home.resolve("start.log")));
        Work work = work(List.of(addition(shop)), Map.of());
        driver().validate(work);

        Files.createDirectories(server.resolve("apps/shop.ear"));
        assertThatThrownBy(() -> driver().validate(work)).hasMessageContaining("is an unpacked archive");
    }

    @Test
    void anObjectOfAnotherAdapterIsNotTakenForBackstops() throws Exception {
        Files.writeString(server.resolve("server.xml"), """
                <server><jmsQueue jndiName="jms/a"><properties.wmqJms baseQueueName="A"/></jmsQueue></server>""");
        Map<String, String> properties = Map.of("type", "Queue", "baseQueueName", "A");
        ServerObject queue = ServerObject.of(Kind.DESTINATION, "jms/a", properties);

        assertThat(driver().read(List.of(queue))).isEmpty();
        assertThatThrownBy(() -> driver().validate(work(List.of(addition(queue)), Map.of())))
                .hasMessageContainingAll("jms/a", "properties.wmqJms");
        driver().validate(work(List.of(addition(ServerObject.of(Kind.DESTINATION, "jms/b", properties))), Map.of()));
    }

    @Test
    void theFirstSystemPropertyKeepsTheOptionsOfTheWholeInstallation() throws Exception {
        PrivateFiles.write(home.resolve("etc/jvm.options"), "-Xmx4g\n");

        apply(List.of(addition(setting("system property shop.mode", Map.of("value", "a")))));

        assertThat(server.resolve("configDropins/defaults/jvm.options")).hasContent("-Xmx4g\n-Dshop.mode=a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<keyStore id='defaultKeyStore' location='ours.p12'/>"})
    void onlyAServerWithoutAKeyStoreComesToTrustWhatTheJvmTrusts(String own) throws Exception {
        Files.writeString(server.resolve("server.xml"), "<server>" + own + "</server>");

        apply(List.of(addition(ServerObject.of(Kind.CONSOLE, "backstop", Map.of("location",
                "${server.config.dir}/backstop-no-rar.ear")).withFiles(List.of(home.resolve("start.log"))))));

        assertThat(Files.readString(server.resolve("configDropins/defaults/backstop.xml"))
                .contains("trustDefaultCerts")).isEqualTo(own.isEmpty());
    }

    @Test
    void anOperatorsPasswordIsNotIgnoredBesideAnotherRegistry() throws Exception {
        Files.writeString(server.resolve("server.xml"), "<server><ldapRegistry/></server>");
        assertThatThrownBy(() -> driver().validate(work(List.of(), Map.of("OPERATOR_PASSWORD", "secret"))))
                .hasMessageContaining("a registry of its own");
    }

    @Test
    void anApplicationThatDoesNotStartIsARefusal() throws Exception {
        Files.writeString(home.resolve("start.log"), """
                E CWWKZ0002E: An exception occurred while starting the application shop-two. It is not ours.
                E CWWKZ0002E: An exception occurred while starting the application shop. The class is missing.
                """);
        ServerObject shop = ServerObject.of(Kind.APPLICATION, "shop.ear", Map.of("location", "shop.ear"))
                .withFiles(List.of(home.resolve("start.log")));

        assertThatThrownBy(() -> apply(List.of(new Change(Optional.empty(), Optional.of(shop), true))))
                .hasMessageEndingWith("The class is missing.");
    }

    @Test
    void soIsAValueThatLibertyRejectsButNotOneThatItReplaces() throws Exception {
        Files.writeString(home.resolve("start.log"), """
                W CWWKG0083W: A validation failure occurred while processing the [timeout] property. Default in use.
                E CWWKG0075E: The value 543x is not valid for attribute portNumber of configuration element dataSource.
                A CWWKF0011I: The shop server is ready to run a smarter planet.
                """);
        Files.writeString(server.resolve("server.env"), "DB_PORT=543x\n");
        ServerObject source = ServerObject.of(Kind.DATA_SOURCE, "jdbc/shop", Map.of("portNumber", "${env.DB_PORT}"));

        assertThatThrownBy(() -> apply(List.of(addition(source)))).hasMessageContaining("543x is not valid");
        assertThatThrownBy(() -> driver().apply(new Work(List.of(), List.of(source), Map.of(), Set.of(), true)))
                .as("a second run, which finds the error in the log").hasMessageContaining("543x is not valid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CWWKG0075E: The value 15x is not valid for attribute portNumber of element dataSource.",
        "CWWKF0001E: A feature definition could not be found for usr:audit-1.0",
        "J2CA7002E: An exception occurred while installing the resource adapter sap."})
    void anErrorOfTheTeamsOwnElementsCountsOnlyIfItIsNew(String error) throws Exception {
        List<Change> changes = List.of(addition(ServerObject.of(Kind.DATA_SOURCE, "jdbc/shop",
                Map.of("poolName", "shop", "portNumber", "5432"))), addition(setting("feature mdb-4.0", Map.of())));
        String goodStart = Files.readString(home.resolve("start.log"));
        Path log = server.resolve("logs/messages.log");
        Files.writeString(home.resolve("start.log"), "[1/9/27] E " + error + "\n" + goodStart);

        apply(changes); // no log tells of an earlier start
        apply(changes);

        Files.writeString(log, goodStart);
        assertThatThrownBy(() -> apply(changes)).hasMessageEndingWith(error);
    }

    @Test
    void aFeatureOfTheFileThatLibertyLacksCountsAlsoIfItWasLoggedBefore() throws Exception {
        Files.writeString(home.resolve("start.log"), """
                E CWWKF0001E: A feature definition could not be found for mdb-4.0
                A CWWKF0011I: The shop server is ready to run a smarter planet.
                """);
        for (int run = 0; run < 2; run++) {
            assertThatThrownBy(() -> apply(List.of(addition(setting("feature mdb-4.0", Map.of())))))
                    .hasMessageEndingWith("mdb-4.0");
        }
    }

    @Test
    void theConsolesAddressComesFromTheConfiguration() throws Exception {
        assertThat(driver().console()).hasToString("http://localhost:9080/backstop/");
        Files.writeString(server.resolve("server.env"), "WEB=9444\n");
        Files.writeString(server.resolve("server.xml"),
                "<server><httpEndpoint id='defaultHttpEndpoint' httpPort='-1' httpsPort='${env.WEB}'/></server>");
        assertThat(driver().console()).hasToString("https://localhost:9444/backstop/");
    }

    private static ServerObject setting(String name, Map<String, String> properties) {
        return ServerObject.of(Kind.SETTING, name, properties);
    }

    private static Change addition(ServerObject object) {
        return new Change(Optional.empty(), Optional.of(object), !object.files().isEmpty());
    }

    private void apply(List<Change> changes) throws Exception {
        driver().apply(work(changes, Map.of()));
    }

    private static Work work(List<Change> changes, Map<String, String> variables) {
        return new Work(changes, changes.stream().flatMap(change -> change.after().stream()).toList(), variables,
                variables.keySet(), true);
    }

    private LibertyDriver driver() throws IOException, RefusedException {
        return new LibertyDriver(new ServerLocation(Optional.of(server), List.of(),
                Map.of("PATH", System.getenv("PATH")), line -> { }));
    }
}

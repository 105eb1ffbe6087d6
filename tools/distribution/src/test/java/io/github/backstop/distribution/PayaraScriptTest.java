// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static io.github.backstop.distribution.ScriptedDomain.SETTINGS;
import static io.github.backstop.distribution.ScriptedDomain.XML;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What payara.sh makes of its input and of domain.xml. The tests in src-it run it on a server. */
@Tag("tools")
class PayaraScriptTest {
    private static final String HOOK = "https://chat.example/hook-secret";

    private ScriptedDomain domain;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        domain = ScriptedDomain.create(directory.resolve("my downloads"));
    }

    @Test
    void printsTheReplacedConnectionAndKeepsSecretsToTheirOwner() throws Exception {
        String before = domain.read(XML);
        domain.export("BACKSTOP_WEBHOOK_URL", HOOK);

        assertThat(domain.run("", 0)).contains("port: 1515 -> (none)", "queueManager: LIVE -> QM1")
                .doesNotContain("still needs", "not stored");

        assertThat(domain.read(XML) + domain.read("environment")).doesNotContain("-secret", "${ENV", "MQ_CHANNEL");
        assertThat(Packager.files(domain.home()).values())
                .filteredOn(file -> contentOf(file.toFile()).matches("(?s).*(old|hook)-secret.*"))
                .allSatisfy(file -> assertThat(Files.getPosixFilePermissions(file))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------")))
                .map(file -> contentOf(file.toFile()))
                .containsExactlyInAnyOrder(before, HOOK + "\n", domain.read(SETTINGS));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstRunGivesANodeIdToADomainWithoutOne(boolean hasOne) throws Exception {
        if (hasOne) {
            domain.change(XML, "</domain>", "<property name=\"xa-servername\" value=\"own\"/></domain>");
        }

        domain.run("", 0);
        domain.run("", 0);

        assertThat(domain.read("commands").lines()).filteredOn(line -> line.contains("xa-servername"))
                .hasSize(hasOne ? 0 : 1)
                .allMatch(line -> line.matches("set configs.config.server-config.\\S+=[0-9a-f]{16}"));
    }

    @Test
    void aDomainThatAnEarlierReleaseLeftWithTheDefaultNodeIdGetsOne() throws Exception {
        domain.change(XML, "<property name=\"port\"", "<property description=\"Set by payara.sh\" name=\"port\"");

        domain.run("", 0);

        assertThat(domain.read("commands")).containsOnlyOnce("xa-servername");
    }

    @Test
    void eachPreBootFileGetsItsOwnNodeIdOnce() throws Exception {
        String script = "sh setup/production/payara-node-id.sh ";
        String shipped = "setup/production/preboot.asadmin";
        domain.append("server b.asadmin", domain.read(shipped).strip());

        domain.shell(script + shipped + "; " + script + "*b.asadmin", 0);
        String first = domain.read(shipped);
        domain.shell(script + shipped, 0);

        String line = first.lines().filter(one -> one.contains("xa-servername")).findFirst().orElseThrow();
        assertThat(line).matches("set configs.config.server-config.\\S+=[0-9a-f]{16}");
        assertThat(domain.read(shipped)).isEqualTo(first);
        assertThat(domain.read("server b.asadmin")).containsPattern("=120\n#.*\nset .*xa-servername")
                .doesNotContain(line);
        assertThat(domain.shell(script + "misspelt.asadmin", 1)).contains("misspelt.asadmin is missing");
    }

    @Test
    void busyBoxWritesTheSameDomain(@TempDir Path directory) throws Exception {
        ScriptedDomain small = ScriptedDomain.create(directory);
        for (String program : List.of("sh", "awk", "sed", "grep", "find", "xargs", "tr", "od", "mktemp")) {
            Files.createSymbolicLink(directory.resolve(program), Path.of("/bin/busybox").toRealPath());
        }

        for (ScriptedDomain each : List.of(domain, small)) {
            each.addPool("mariadb");
            each.export("MQ_PEER_NAME", "CN=<ü&\"\\>");
            each.export("BACKSTOP_WEBHOOK_URL", HOOK);
            each.run("mariadb", 0);
        }

        assertThat(small.read(XML).replace(directory.toString(), domain.home().toString())).isEqualTo(domain.read(XML));
        assertThat(small.read("backstop_db_password")).isEqualTo(domain.read("backstop_db_password"));
    }

    @Test
    void aMissingIconvIsNotBlamedOnAValue() throws Exception {
        assertThat(domain.append("iconv", "#!/bin/sh\nexit 127").toFile().setExecutable(true)).isTrue();

        assertThat(domain.run("", 1)).contains("needs the program iconv").doesNotContain("MQ_ADDRESSES");
    }

    @Test
    void everyCharacterArrivesAndASecondRunChangesNothing() throws Exception {
        String text = IntStream.rangeClosed(' ', '~').mapToObj(Character::toString).collect(Collectors.joining())
                + "ü€😀&amp;\\n\\";
        domain.export("MQ_PEER_NAME", text);
        domain.export("MQ_PASSWORD", text);
        domain.run("", 0);
        String first = domain.read(XML);

        assertThat(domain.run("", 0)).doesNotContain(" -> ");

        assertThat(domain.read(XML)).isEqualTo(first);
        assertThat(domain.property("sslPeerName")).isEqualTo(text);
        Properties passwords = new Properties();
        passwords.load(new StringReader(domain.read("backstop_mq_password")));
        assertThat(passwords).containsEntry("AS_ADMIN_ALIASPASSWORD", text);
        assertThat(domain.read("commands")).containsOnlyOnce("undeploy sample").doesNotContain("timeout-in-seconds");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db2", "derby", "mariadb", "mysql", "oracle", "postgresql", "sqlserver"})
    void aPoolGetsANewAddressAndKeepsItsTuning(String database) throws Exception {
        domain.addPool(database);
        domain.change(XML, database.equals("derby") ? "90" : "60", "77");
        domain.export("DB_HOST", "first.example");
        domain.run(database, 0);
        String first = domain.read(XML);
        domain.export("DB_HOST", "second.example");

        assertThat(domain.run(database, 0)).containsPattern("first.example.* -> .*second.example");

        assertThat(first).contains("${ALIAS=backstop_db_password}").containsPattern("[=']77").doesNotContain("${ENV");
        assertThat(domain.read(XML)).isEqualTo(first.replace("first.example", "second.example"));
    }

    @ParameterizedTest
    @CsvSource({"password, ${ALIAS=mine}", "passwordFile, /etc/mine", "tokenFile, /etc/mine"})
    void keepsTheUsersOwnLogin(String name, String value) throws Exception {
        domain.change(XML, "\"password\" value=\"old-secret\"", "'" + name + "' value='" + value + "'");

        assertThat(domain.run("", 0)).contains("password: not taken from the settings");

        assertThat(domain.property(name)).isEqualTo(value);
        assertThat(domain.read(XML)).doesNotContain("backstop_mq_password");
    }

    @Test
    void storesEachOfTheServersSettingsAndRemovesOnlyItsOwn() throws Exception {
        String source = Files.readString(Path.of("../../libraries/common/src/main/java",
                "io/github/backstop/common/ServerProperties.java"));
        List<String> names = Pattern.compile("\"(backstop\\.[\\w.]+)\"").matcher(source).results()
                .map(name -> name.group(1)).filter(name -> !name.matches(".*(webhook.url|metrics.token)")).toList();
        String shipped = domain.read(SETTINGS);
        for (String name : names) {
            domain.export(name.toUpperCase(Locale.ROOT).replace('.', '_'), "http://" + name);
        }
        domain.run("", 0);
        assertThat(names).isNotEmpty()
                .allSatisfy(name -> assertThat(domain.property(name)).isEqualTo("http://" + name));

        domain.change(SETTINGS, domain.read(SETTINGS), shipped);
        domain.change(XML, "</server>", "<system-property name='backstop.webhook.url' value='mine'/></server>");
        domain.export("BACKSTOP_WEBHOOK_URL", HOOK);
        domain.export("BACKSTOP_WEBHOOK_URI", HOOK);
        domain.export("MQ_KEEP_ORDER", "false");

        assertThat(domain.run("", 0)).contains("backstop.webhook.url: not taken", "_URI of settings.sh is not stored",
                "MQ_KEEP_ORDER has no effect");
        assertThat(domain.read(XML)).contains("'mine'").doesNotContain("http://", "urlFile");
    }

    /** That release's script wrote the file, with a pool, a webhook and its afterSeconds. */
    @ParameterizedTest
    @ValueSource(strings = "0.10.0")
    void knowsWhatAReleasedScriptStoredAsItsOwn(String release) throws Exception {
        domain.addPool("postgresql");
        domain.change(XML, domain.read(XML),
                Files.readString(Path.of("src/test/resources/released", release, "domain.xml")));
        domain.export("MQ_QUEUE_MANAGER", "QM2");

        assertThat(domain.run("postgresql", 0)).contains("queueManager: QM1 -> QM2").doesNotContain("not taken");

        assertThat(domain.read(XML)).doesNotContain("backstop.webhook").contains("${ALIAS=backstop_mq_password}",
                "${ALIAS=backstop_mq_store_password}", "${ALIAS=backstop_db_password}");
        assertThat(domain.read("commands")).doesNotContain("undeploy");
    }

    @Test
    void anotherDatabasesPasswordDoesNotReachThePool() throws Exception {
        domain.addPool("postgresql");
        domain.run("postgresql", 0);
        String password = domain.read("backstop_db_password");
        domain.append("deploy/mysql.jar", "");
        domain.export("DB_PASSWORD", "mysql-secret");

        assertThat(domain.run("mysql", 1)).contains("another database than mysql");

        assertThat(domain.read("backstop_db_password")).isEqualTo(password);
    }

    @Test
    void saysOfAValueEitherThatItIsReplacedOrThatItIsKept() throws Exception {
        domain.change(XML, "</resource-adapter-config>", "<property name='ccdtURL' value='file:/ccdt.json'/>"
                + "<property name='channel' value='OLD'/></resource-adapter-config>");

        assertThat(domain.run("", 0)).contains("channel: OLD ->", "connectionNameList: not taken")
                .doesNotContain("channel: not taken");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Shop.class", "shop.properties"})
    void keepsAVariableThatAnAnnotationOrAPropertyReads(String file) throws Exception {
        domain.append("domain/applications/shop/" + file, "\0${ENV=DB_PASSWORD}\0");

        assertThat(domain.run("", 0)).contains("variables: DB_PASSWORD\n");
        assertThat(domain.read("environment")).contains("DB_PASSWORD=");
    }

    @Test
    void namesTheVariablesThatRemain() throws Exception {
        domain.addPool("postgresql");
        domain.append("domain/applications/sample/ejb-jar.xml", "${ENV=MQ_QUEUE_IN} ${ENV=OPTIONAL:1}");
        assertRefused("this shell lacks: MQ_QUEUE_IN.");
        domain.export("MQ_QUEUE_IN", "IN");

        assertThat(domain.run("", 0))
                .contains("variables: DB_HOST DB_NAME DB_PASSWORD DB_PORT DB_USER MQ_QUEUE_IN OPTIONAL\n");
        assertThat(domain.read("environment")).contains("DB_PASSWORD=", "MQ_QUEUE_IN=").doesNotContain("MQ_PASSWORD");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            settings.sh    | \\n               | \\r\\n            | Windows line ends
            settings.sh    | 'mq-secret'       | my mq-secret      | single quotes
            settings.sh    | 'mq-secret'       | a&mq-secret       | single quotes
            settings.sh    | 'mq-secret'       | mq-secret$x       | single quotes
            settings.sh    | 'localhost(1414)' | localhost(1414)   | line 9
            settings.sh    | mq-secret         | mq-secret\\n      | MQ_PASSWORD
            settings.sh    | mq-secret         | ${mq-secret}      | MQ_PASSWORD
            settings.sh    | (1414)            | :1414             | host(port)
            settings.sh    | MQ_CHANNEL        | MQ_CHANEL         | does not set MQ_CHANNEL
            settings.sh    | $PWD/orders       | orders            | absolute path
            settings.sh    | orders.p12        | other.p12         | other.p12 is missing
            payara.asadmin | 'profile          | profile           | open quote
            payara.asadmin | =production:      | =production:oops: | after 'profile'
            """)
    void aMistakeChangesNothing(String file, String from, String to, String error) throws Exception {
        domain.change("setup/production/" + file, from.translateEscapes(), to.translateEscapes());

        assertRefused(error);
    }

    private void assertRefused(String error) throws Exception {
        String before = domain.read(XML);
        assertThat(domain.run("", 1)).contains(error);
        assertThat(domain.read(XML)).isEqualTo(before);
        assertThat(domain.read("commands")).isEmpty();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.QuickUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripts and files as IBM's tools, containers and editors write them. */
@ClientTest
class StartupScriptTest {

    private static final String USER = QuickUsers.line("boss", "mqm", "secret");

    @TempDir
    private Path directory;

    private static EmbeddedQueueManager start(String script) {
        return EmbeddedQueueManager.named("QM1").mqsc(script).start();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            DEFINE QLOCAL(A) DISTL(YES)                                      | QLOCAL(A)      | DISTL(YES)
            DEFINE\u00a0QLOCAL(A) NODISTL                                         | QLOCAL(A)      | DISTL(NO)
            DEFINE NOREPLACE QLOCAL('A') QSGDISP(QMGR) CFSTRUCT(' ') BOTHRESH(3) | QLOCAL(A)  | BOTHRESH(3)
            DEFINE QMODEL(A) DEFTYPE(SHAREDYN) STGCLASS('S') INDXTYPE(MSGID) | QMODEL(A)      | DEFTYPE(PERMDYN)
            DEFINE CHANNEL(c.+QMNAME+) CHLTYPE(CLUSRCVR) CLUSTER(C)          | CHANNEL(C.QM1) | CLUSTER(C)
            DEFINE CHANNEL(C) CHLTYPE(SVRCONN) COMPMSG(RLE,NONE) PUTAUT(DEF) | CHANNEL(C)     | COMPMSG(RLE)
            ALTER QMGR KEYRPWD('x') MAXCHL(200) DEADQ(D)                     | QMGR           | DEADQ(D)
            REFRESH SECURITY TYPE(SSL); ALTER QMGR DEADQ(D); EXIT            | QMGR           | DEADQ(D)
            """)
    void definitionsLoad(String script, String object, String shown) {
        try (EmbeddedQueueManager mq = start(script)) {
            assertThat(Mqsc.answer(mq, "DISPLAY " + object)).contains(shown);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            DEFINE SUB('SYSTEM.DEFAULT.SUB') TOPICSTR('') REPLACE       | skipped DEFINE SUB(SYSTEM.DEFAULT.SUB)
            DEFINE SUB(S) TOPICSTR('t') DEST(CLUSTER.Q)                 | CLUSTER.Q not found
            DEFINE CHANNEL(C) CHLTYPE(AMQP) PORT(5672) REPLACE          | AMQP is not emulated
            DEFINE CHANNEL(C) CHLTYPE(MQTT) SSLKEYP('hush')             | MQTT is not emulated
            DEFINE LISTENER(L) TRPTYPE(NETBIOS) SESSIONS(0)             | skipped DEFINE LISTENER(L)
            DEFINE LISTENER(L) TRPTYPE(SPX)                             | skipped DEFINE LISTENER(L)
            DEFINE SERVICE(S) STARTCMD('counter'); START SERVICE(S)     | no program is run
            STOP SERVICE(S)                                             | no program is run
            DELETE SERVICE(S)                                           | S not found
            DEFINE CHANNEL('+AUTOCL+_+QMNAME+') CHLTYPE(CLUSRCVR)       | +AUTOCL+ has no value
            DEF CHL(C) CHLTYPE(CLNTCONN) CONNAME('::1') PASSWORD('hush') | PASSWORD of CHANNEL is skipped
            DEFINE AUTHINFO(A) AUTHTYPE(IDPWLDAP) LDAPPWD('hush')       | LDAPPWD of AUTHINFO is skipped
            SET POLICY(Q) SIGNALG(SHA256)                               | neither signed nor encrypted
            SUSPEND QMGR CLUSTER(C)                                     | skipped SUSPEND QMGR
            DEFINE REPLACE STGCLASS(S) PSID(1)                          | skipped DEFINE STGCLASS(S)
            DEF QL(A) QSGDISP(QMGR); DEF QL(B) QSGDISP(QMGR)            | QSGDISP of QLOCAL is skipped
            """)
    void whatIsNotEmulatedGivesOneWarningAndTheScriptContinues(String script, String warning) {
        try (EmbeddedQueueManager mq = start(script + "\nDEFINE QLOCAL(AFTER)")) {
            assertThat(mq.scriptWarnings()).singleElement().asString().contains("line 1", warning)
                    .doesNotContainIgnoringCase("hush");
            assertThat(mq.queue("AFTER").depth()).isZero();
        }
    }

    @Test
    void theQueueManagersOwnQueuesCanBeNoshareAtTheStartAndLater() throws Exception {
        try (EmbeddedQueueManager mq = start("DEFINE QLOCAL(SYSTEM.ADMIN.COMMAND.QUEUE) NOSHARE REPLACE");
                Administrator administrator = new Administrator(new RunningQueueManager(mq))) {
            await().until(() -> mq.queue("SYSTEM.CHANNEL.INITQ").openInputCount() == 1);
            assertThat(administrator.mqsc("DEFINE QLOCAL(SYSTEM.CHANNEL.INITQ) NOSHARE REPLACE"))
                    .startsWith("AMQ8006I");
        }
    }

    @Test
    void subscriptionsOnATopicObjectAreReplacedWhenTheScriptRunsAgain() {
        try (EmbeddedQueueManager mq = start("""
                DEFINE TOPIC(T) TOPICSTR('claims') REPLACE
                DEFINE SUB(A) TOPICSTR('') TOPICOBJ(T) DESTCLAS(MANAGED) REPLACE
                DEFINE SUB(B) TOPICSTR('new') TOPICOBJ(T) DESTCLAS(MANAGED) REPLACE
                """.repeat(2))) {
            assertThat(Mqsc.answer(mq, "DISPLAY SUB(*) ALL")).contains("TOPICSTR(claims)", "TOPICSTR(claims/new)");
        }
    }

    @Test
    void theSyntaxErrorsOfAllScriptsAreListedTogether() throws IOException {
        Path file = Files.writeString(directory.resolve("a.mqsc"), "DEF QL(A) BOTRESH(1)\nDEF QL(B)\nDEF QL('C)");
        assertThatThrownBy(EmbeddedQueueManager.named("QM1").mqscFile(file).mqsc("DEF QL(D) X\u001b")::start)
                .hasMessage("""
                        %1$s: line 1: BOTRESH is not an attribute of QLOCAL; BOTHRESH is
                        %1$s: line 3: the string that starts here has no closing '
                        line 1: X? is not an attribute of QLOCAL; column 12 has the invisible character U+001B \
                        (ESCAPE)""", file);
    }

    @Test
    void definitionsThatFailAreAllListedAndStopTheStart() {
        assertThatThrownBy(() -> start("ALTER CHANNEL(C) CHLTYPE(SVRCONN) MCAUSER('nobody')\nDEF QL(A) LIKE(B)"))
                .hasMessageContainingAll("line 1: AMQ8147E", "line 2: AMQ8147E");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true, %s", "UTF-16LE, true, %s", "UTF-8, false, %-72s00010000"})
    void scriptsIniFilesAndUsersFilesAreReadAsEditorsSaveThem(String charset, boolean bom, String layout)
            throws IOException {
        String mark = bom ? "\ufeff" : "";
        String line = layout + "\r\n";
        Path script = Files.write(directory.resolve("q.mqsc"),
                (mark + line.repeat(3).formatted("* für", "DEFINE QLOCAL(Q) +", " DESCR('Köln')")).getBytes(charset));
        Path ini = Files.write(directory.resolve("qm.ini"),
                (mark + line.repeat(3).formatted("Broker:", "# für", " MaxMsgRetryCount=7")).getBytes(charset));
        Path users = Files.write(directory.resolve("users"),
                (mark + USER + "\r\n# für\r\n").getBytes(charset));
        try (EmbeddedQueueManager mq =
                EmbeddedQueueManager.named("QM1").mqscFile(script).brokerStanza(ini).users(users).start()) {
            assertThat(Mqsc.answer(mq, "DIS QL(Q)\nDIS QMGR\nDIS ENTAUTH PRINCIPAL('boss') OBJTYPE(QMGR)"))
                    .contains("DESCR(Köln)", "PSRTYCNT(7)", "AMQ8866I");
        }
    }
}

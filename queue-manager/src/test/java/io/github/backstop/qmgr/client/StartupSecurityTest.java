// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.constants.CMQC;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A security setting of a start-up script that cannot be checked keeps clients out. */
@ClientTest
@Tag("queue-manager")
class StartupSecurityTest {

    private static int connect(SecuredQueueManager mq, String channel) {
        return SecuredQueueManager.reason(
                () -> mq.connect(channel, SecuredQueueManager.ADMIN, SecuredQueueManager.ADMIN_PASSWORD).disconnect());
    }

    @Test
    void onlyTheChannelsConcernedAreClosed() {
        try (SecuredQueueManager mq = SecuredQueueManager.start(builder -> builder.mqsc("""
                ALTER QMGR CHAD(ENABLED)
                DEFINE CHANNEL(AMQP) CHLTYPE(AMQP) MCAUSER('nobody')
                DEFINE CHANNEL(EXIT) CHLTYPE(SVRCONN) SCYEXIT('check(Entry)')
                DEFINE CHANNEL(OLD) CHLTYPE(SVRCONN) SSLCIPH(TRIPLE_DES_SHA_US)
                SET CHLAUTH(BLOCK) TYPE(ADDRESSMAP) ADDRESS('*.example') USERSRC(NOACCESS)
                SET CHLAUTH(BLOCK) TYPE(ADDRESSMAP) ADDRESS('*') USERSRC(CHANNEL)
                SET CHLAUTH(MAP) TYPE(ADDRESSMAP) ADDRESS('host.example') MCAUSER('mqm')
                SET CHLAUTH(IP) TYPE(ADDRESSMAP) ADDRESS('a.long.host.example') USERSRC(NOACCESS)
                SET CHLAUTH(IP) TYPE(ADDRESSMAP) ADDRESS('127.*') USERSRC(CHANNEL)
                SET CHLAUTH(LOCAL) TYPE(ADDRESSMAP) ADDRESS('*') USERSRC(NOACCESS)
                SET CHLAUTH(LOCAL) TYPE(ADDRESSMAP) ADDRESS('localhost') USERSRC(CHANNEL)
                """))) {
            assertThat(connect(mq, "AMQP")).isEqualTo(CMQC.MQRC_CHANNEL_CONFIG_ERROR);
            assertThat(connect(mq, "OLD")).isEqualTo(CMQC.MQRC_JSSE_ERROR);
            assertThat(List.of("EXIT", "BLOCK", "MAP")).allMatch(each -> connect(mq, each) == CMQC.MQRC_NOT_AUTHORIZED);
            assertThat(List.of("OTHER", "IP", "LOCAL")).allMatch(each -> connect(mq, each) == CMQC.MQRC_NONE);
            assertThat(mq.queueManager().scriptWarnings()).filteredOn(line -> line.startsWith("BSTP1502W")).hasSize(5);
        }
    }

    @Test
    void certificatesAreRefusedWhileARevocationListIsNamed(@TempDir Path directory) throws Exception {
        try (SecuredByTls tls = SecuredByTls.start(directory, builder -> builder.mqsc("ALTER QMGR SSLCRLNL(CRLS)"))) {
            assertThat(tls.outcome("ANY", SecuredByTls.SUITE, tls.withCertificate())).startsWith("2035");
            tls.secured().mqsc("ALTER QMGR SSLCRLNL(' ')");
            assertThat(tls.outcome("ANY", SecuredByTls.SUITE, tls.withCertificate())).isEqualTo("ok");
        }
    }

    @Test
    void theAuthoritiesOfADumpApplyAndCanBeRevoked() {
        try (SecuredQueueManager mq = SecuredQueueManager.start(builder -> builder.mqsc("""
                SET AUTHREC PROFILE('@class') PRINCIPAL('app') OBJTYPE(QMGR) AUTHADD(NONE)
                SET AUTHREC PROFILE('self') PRINCIPAL('app') OBJTYPE(QMGR) AUTHADD(CONNECT,INQ)
                """))) {
            assertThat(mq.reasonOfConnecting("app", SecuredQueueManager.APP_PASSWORD)).isZero();
            mq.mqsc("SET AUTHREC PRINCIPAL('app') OBJTYPE(QMGR) AUTHRMV(CONNECT)");
            assertThat(mq.reasonOfConnecting("app", SecuredQueueManager.APP_PASSWORD))
                    .isEqualTo(CMQC.MQRC_NOT_AUTHORIZED);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.platform.DomainMember;
import io.github.backstop.platform.Product;
import io.github.backstop.platform.RecoveryLimit;
import io.github.backstop.platform.RecoveryPool;
import io.github.backstop.platform.RecoveryPool.Reference;
import io.github.backstop.platform.ServerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerFindingsTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Optional<DomainMember> INSTANCE = Optional.of(new DomainMember("i1", "shop-config", "i1"));

    @TempDir
    Path directory;

    @Test
    void payaraAsInstalledNeitherRecoversNorTimesOut() {
        ServerSetup payara = payara(Duration.ZERO, Duration.ZERO, false, Optional.empty());

        assertThat(rules(ServerFindings.of(payara))).containsExactly("CRASH_RECOVERY_OFF", "TRANSACTION_TIMEOUT");
        assertThat(pool(payara, "QM1")).map(Finding::rule).contains("NO_RECOVERY_POOL");
    }

    @ParameterizedTest
    @CsvSource({"OPTION_MISSING, false, true, RECOVERY_TIME_LIMIT, before -jar",
        "OPTION_MISSING, true, true, RECOVERY_TIME_LIMIT, asadmin create-jvm-options --target shop-config -- "
                + "-Dfish.payara.jts.RecoveryResynchTimeout=0; asadmin restart-instance i1",
        "OPTION_OVERRIDDEN, false, true, RECOVERY_TIME_LIMIT, remove that property",
        "OPTION_UNKNOWN, false, true, RECOVERY_TIME_LIMIT, before the server",
        "OPTION_MISSING, false, false, CRASH_RECOVERY_OFF, automatic-recovery=true"})
    void recoveryMustHaveNoTimeLimit(RecoveryLimit limit, boolean inDomain, boolean recovers, String rule, String fix) {
        List<Finding> found = ServerFindings.of(new ServerSetup(Product.PAYARA, LIMIT, LIMIT, recovers, List.of(),
                List.of(), "", false, INSTANCE.filter(member -> inDomain), false, List.of(), limit, false));

        assertThat(rules(found)).containsExactly(rule);
        assertThat(found.get(0).severity()).isEqualTo(Finding.Severity.ERROR);
        assertThat(found.get(0).remedy()).contains(fix);
    }

    @ParameterizedTest
    @CsvSource({"true, false, restart it with OPTION before -jar and this line in its --prebootcommandfile: set SET",
        "false, false, asadmin set SET; asadmin create-jvm-options -- OPTION; asadmin restart-domain",
        "false, true, asadmin set SET; asadmin create-jvm-options --target shop-config -- OPTION; "
                + "asadmin restart-instance i1"})
    void theFixForRecoveryLeavesNoTimeLimit(boolean micro, boolean inDomain, String fix) {
        Function<RecoveryLimit, String> remedy = limit -> ServerFindings.of(new ServerSetup(Product.PAYARA, LIMIT,
                LIMIT, false, List.of(), List.of(), "", false, INSTANCE.filter(member -> inDomain), false, List.of(),
                limit, micro)).get(0).remedy();
        String setting = "configs.config." + (inDomain ? "shop" : "server")
                + "-config.transaction-service.automatic-recovery=true";

        assertThat(remedy.apply(RecoveryLimit.OPTION_MISSING)).isEqualTo(
                fix.replace("SET", setting).replace("OPTION", "-Dfish.payara.jts.RecoveryResynchTimeout=0"));
        assertThat(List.of(RecoveryLimit.NONE, RecoveryLimit.OPTION_OVERRIDDEN, RecoveryLimit.OPTION_UNKNOWN))
                .map(remedy).allSatisfy(text -> assertThat(text).endsWith(setting).doesNotContain("-Dfish"));
    }

    /** Micro takes one command a line, and a reason or a log entry has only one line. */
    @Test
    void eachLineForMicrosPoolIsQuotedByItself() {
        ServerSetup micro = new ServerSetup(Product.PAYARA, LIMIT, LIMIT, true, List.of(), List.of(), "",
                false, Optional.empty(), false, List.of(), RecoveryLimit.NONE, true);

        String remedy = pool(micro, "QM1").orElseThrow().remedy();

        assertThat(remedy).doesNotContain("\n", ";");
        assertThat(Pattern.compile("`(.*?)`").matcher(remedy).results().map(line -> line.group(1))).containsExactly(
                "create-connector-connection-pool --raname backstop --connectiondefinition "
                        + "jakarta.jms.ConnectionFactory --transactionsupport XATransaction --steadypoolsize 0 "
                        + "recovery-QM1",
                "create-connector-resource --poolname recovery-QM1 jms/recovery-QM1");
    }

    @ParameterizedTest
    @CsvSource({"0, 120", "30, 30"})
    void microGetsItsTimeoutBeforeItBoots(int inForce, int proposed) {
        ServerSetup micro = new ServerSetup(Product.PAYARA, Duration.ofSeconds(inForce), Duration.ZERO, true, List.of(),
                List.of(), "", false, Optional.empty(), false, List.of(), RecoveryLimit.NONE, true);

        assertThat(ServerFindings.of(micro).get(0).remedy()).isEqualTo("restart it with this line in its "
                + "--prebootcommandfile: set configs.config.server-config.transaction-service.timeout-in-seconds="
                + proposed);
    }

    @Test
    void microEnablesAPoolByLinesOfItsFile() {
        RecoveryPool disabled = new RecoveryPool("QM1", "jms/mq", false, Reference.DISABLED);
        ServerSetup micro = new ServerSetup(Product.PAYARA, LIMIT, LIMIT, true, List.of(disabled), List.of(), "",
                false, Optional.empty(), false, List.of(), RecoveryLimit.NONE, true);

        assertThat(pool(micro, "QM1").orElseThrow().remedy()).doesNotContain("asadmin").contains(
                "--postbootcommandfile", "`set resources.connector-resource.jms/mq.enabled=true`",
                "`set servers.server.server.resource-ref.jms/mq.enabled=true`");
    }

    @Test
    void anAdapterInsideAnEarIsAnError() {
        assertThat(RecoveryGaps.adapterInEar("port A", "shop#backstop").severity()).isEqualTo(Finding.Severity.ERROR);
    }

    @Test
    void anInstanceGetsItsOwnReferenceToANewPool() {
        assertThat(pool(payara(LIMIT, LIMIT, true, INSTANCE), "QM/1").orElseThrow().remedy())
                .endsWith("asadmin create-connector-resource --target i1 --poolname recovery-QM-1 jms/recovery-QM-1");
    }

    @Test
    void aStandaloneWildFlyIsGivenAnIdOfItsHostAndDirectory() {
        ServerCommands commands = new ServerCommands(wildFly("1", Optional.empty()));
        Properties system = new Properties();
        system.setProperty("jboss.server.data.dir", "/srv/one");
        String first = commands.setNodeId(system).line();
        system.setProperty("jboss.server.data.dir", "/srv/two");

        assertThat(commands.setNodeId(system).line()).matches(".* -Djboss.tx.node.id=[-0-9a-f]{23}")
                .isNotEqualTo(first);
        system.setProperty("jboss.tx.node.id", "ignored");
        assertThat(commands.setNodeId(system).line()).contains(":write-attribute(name=node-identifier,value=");
    }

    @Test
    void payaraNeedsAPoolForEachQueueManager() {
        ServerSetup payara = payara(LIMIT, LIMIT, true, Optional.empty(),
                new RecoveryPool("QM1", "jms/backstop", true, Reference.ENABLED));

        assertThat(rules(ServerFindings.of(payara))).isEmpty();
        assertThat(pool(payara, "QM1")).isEmpty();
        assertThat(pool(payara, "QM2")).isPresent();
        assertThat(ServerFindings.of(payara)).filteredOn(found -> found.severity() == Finding.Severity.UNCHECKED)
                .map(Finding::remedy).anySatisfy(remedy -> assertThat(remedy)
                        .contains("ping-connection-pool", "disable-distributed-transaction-logging"));
    }

    @Test
    void wildFlyNeedsItsOwnNodeIdAndALoginForRecovery() {
        ServerSetup wildFly = wildFly("1", Optional.empty());

        assertThat(rules(ServerFindings.of(wildFly))).containsExactly("DEFAULT_NODE_ID", "NO_RECOVERY_LOGIN");
        assertThat(pool(wildFly, "QM1")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, TRANSACTION_TIMEOUT", "60, TIMEOUT_NOT_APPLIED"})
    void aTimeoutThatPayaraHasOnlySavedIsNotTakenToBeInForce(int inForce, String rule) {
        assertThat(rules(ServerFindings.of(payara(Duration.ofSeconds(inForce), LIMIT, true, Optional.empty()))))
                .containsExactly(rule);
    }

    @Test
    void theFixesForAnInstanceNameItAndItsConfiguration() {
        String set = "asadmin set configs.config.shop-config.transaction-service.";

        assertThat(ServerFindings.of(payara(Duration.ZERO, Duration.ZERO, false, INSTANCE))).map(Finding::remedy)
                .contains(set + "automatic-recovery=true", set + "timeout-in-seconds=120; asadmin restart-instance i1");
        assertThat(ServerFindings.of(payara(Duration.ZERO, LIMIT, true, INSTANCE))).map(Finding::remedy)
                .contains("asadmin restart-instance i1");
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', textBlock = """
            jms/a,  true,  MISSING,  asadmin create-resource-ref --target i1 jms/a
            jms/$a, true,  MISSING,  asadmin create-resource-ref --target i1 'jms/$a'
            jms/a,  true,  DISABLED, asadmin set servers.server.i1.resource-ref.jms/a.enabled=true
            jms/a,  false, ENABLED,  asadmin set resources.connector-resource.jms/a.enabled=true
            """)
    void aPoolThatOnlyTheDomainHasRecoversNothing(String name, boolean enabled, Reference reference, String fix) {
        ServerSetup instance = payara(LIMIT, LIMIT, true, INSTANCE, new RecoveryPool("QM1", name, enabled, reference));

        assertThat(pool(instance, "QM1")).map(Finding::remedy).contains(fix);
    }

    @ParameterizedTest
    @CsvSource({"one, 1, primary:one", "one-with-a-long-name, 1, [-0-9a-f]{23}", "one, primary:one, [-0-9a-f]{23}"})
    void theNodeIdForAManagedServerIsNewAndFitsWildFlysLimit(String server, String present, String proposed) {
        Properties system = new Properties();
        system.setProperty("jboss.tx.node.id", present);
        ServerSetup setup = wildFly(present, Optional.of(new DomainMember(server, "shop", "primary")));

        assertThat(new ServerCommands(setup).setNodeId(system).line()).doesNotContain("/profile=").containsPattern(
                "/host=primary/server-config=" + server + "/system-property=jboss.tx.node.id:add.value=\"" + proposed);
    }

    @Test
    void theFixesForAManagedServerNameItsProfile() {
        ServerSetup setup = wildFly("fixed", Optional.of(new DomainMember("one", "shop", "primary")));

        assertThat(new ServerCommands(setup).setNodeId(new Properties()).line())
                .contains("node-identifier in /profile=shop/subsystem=transactions");
        assertThat(ServerFindings.of(setup).get(0).remedy()).contains("/profile=shop/subsystem=resource-adapters");
    }

    @Test
    void aReceiveMustLeaveTheBeanHalfOfTheTransaction() {
        assertThat(ServerFindings.receiveTimeout(liberty(), "port", Duration.ofSeconds(60))).isEmpty();
        assertThat(ServerFindings.receiveTimeout(liberty(), "port", Duration.ofSeconds(61))).map(Finding::remedy)
                .contains("set nonASFTimeout=12000");
    }

    @Test
    void stateIsNotKeptBelowAFileOrInMicrosTemporaryDirectory() throws IOException {
        Properties micro = new Properties();
        micro.setProperty("com.sun.aas.instanceRoot", "/tmp/payaramicro-rt123tmp");

        assertThat(ServerFindings.storage(Files.createFile(directory.resolve("file")).resolve("state"), micro))
                .filteredOn(finding -> finding.rule().equals("STATE_NOT_KEPT")).extracting(Finding::remedy)
                .containsExactly("always start it with --rootdir micro, and keep that directory",
                        "make it writable, or set stateDirectory");
    }

    @ParameterizedTest
    @CsvSource({"0, 9000000, true", "4194303, 9000000, true", "4194304, 9000000, false", "0, 0, false"})
    void aFileSystemOfKnownSizeNeedsFourMebibytes(long free, long total, boolean full) {
        assertThat(ServerFindings.full("state", free, total).isPresent()).isEqualTo(full);
    }

    private static Optional<Finding> pool(ServerSetup setup, String queueManager) {
        return RecoveryGaps.recoveryPool(setup, new NeededPool(queueManager, Map.of(), Set.of()));
    }

    @Test
    void aLibertyThatDoesNotRecoverAtItsStartFailsTheCheckButMayCommit() {
        assertThat(ServerFindings.of(liberty(false))).first().asString()
                .contains("ERROR", "NO_RECOVERY_AT_START", "recoverOnStartup=\"true\"");
        assertThat(RecoveryGaps.ofServer(liberty(false), new Properties())).isEmpty();
        assertThat(rules(ServerFindings.of(liberty()))).isEmpty();
    }

    private static ServerSetup liberty() {
        return liberty(true);
    }

    private static ServerSetup liberty(boolean recovers) {
        return new ServerSetup(Product.LIBERTY, LIMIT, LIMIT, recovers, List.of(), List.of(), "", false,
                Optional.empty(), false, List.of(), RecoveryLimit.NONE, false);
    }

    private static ServerSetup payara(Duration inForce, Duration saved, boolean recovers, Optional<DomainMember> member,
            RecoveryPool... pools) {
        return new ServerSetup(Product.PAYARA, inForce, saved, recovers, List.of(pools), List.of(), "", false, member,
                false, List.of(), RecoveryLimit.NONE, false);
    }

    private static ServerSetup wildFly(String nodeId, Optional<DomainMember> member) {
        return new ServerSetup(Product.WILDFLY, LIMIT, LIMIT, true, List.of(),
                List.of(new ServerSetup.Factory("java:/jms/orders", "/subsystem=resource-adapters", "QM1", false)),
                nodeId, nodeId.equals("1"), member, false, List.of(), RecoveryLimit.NONE, false);
    }

    private static List<String> rules(List<Finding> found) {
        return found.stream().map(Finding::rule).filter(rule -> !rule.isEmpty()).toList();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.bcel.generic.ClassGen;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataSourcesTest {
    private static final String DB2 = "com.ibm.db2.jcc.DB2XADataSource";
    private static final String REFERENCE = "<resource-ref name='jdbc/db' binding-name='jdbc/Claims'/>";

    static class BaseDriver {
        public void setSslConnection(boolean on) { }

        public void setConnRetries(int count) { }
    }

    @TempDir
    private Path directory;

    private TestCell cell(String className, String references, String... properties) throws IOException {
        String provider = """
                <JDBCProvider name='DB2' implementationClassName='%s'>
                  <classpath>${DRIVERS}/db2jcc4.jar</classpath><classpath>${DRIVERS}/pdq.jar</classpath>
                  <factories xmi:type='resources.jdbc:DataSource' jndiName='jdbc/Claims' authDataAlias='db'>
                    <propertySet>%s</propertySet><connectionPool maxConnections='25'/>
                  </factories>
                </JDBCProvider></xmi:XMI>
                """.formatted(className, Stream.of(properties)
                .map(pair -> "<resourceProperties name='" + pair.replaceFirst("=", "' value='") + "'/>")
                .collect(Collectors.joining()));
        return new TestCell(directory).replace("resources.xml", "</xmi:XMI>", provider)
                .write("security.xml", "<Security><authDataEntries alias='db' userId='claims'/></Security>")
                .replace(TestCell.BINDING, "</message-driven>", references + "</message-driven>");
    }

    @Test
    void createsAReferencedDataSourceOnEveryServerAndCopiesItsDriver() throws Exception {
        Files.writeString(directory.resolve("db2jcc4.jar"), "driver");
        TestCell cell = cell(DB2, REFERENCE, "databaseName=CLAIMS").variables("", "DRIVERS=" + directory);

        assertThat(cell.migrate()).contains("pdq.jar, which is not a readable jar", "BSTP0707I")
                .doesNotContain("BSTP0701W", "BSTP0512W");
        assertThat(cell.written("drivers/db2jcc4.jar")).isEqualTo("driver");
        assertThat(cell.written("secrets.env")).contains("MQ_DB_PASSWORD=\n");
        for (String file : List.of("payara.sh", "wildfly.cli", "liberty-server.xml")) {
            assertThat(cell.written(file)).contains(DB2, "drivers/db2jcc4.jar", "databaseName", "MQ_DB_PASSWORD}", "25")
                    .doesNotContain("pdq");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            org.postgresql.xa.PGXADataSource | socketTimeout=0 | pg_am | socketTimeout=60
            org.postgresql.xa.PGXADataSource | socketTimeout=5 | pg_am | socketTimeout=5
            org.postgresql.xa.PGXADataSource | URL=jdbc:postgresql:a?socketTimeout=5 | pg_am | socketTimeout=5
            com.ibm.db2.jcc.DB2XADataSource | portNumber=1 | SYSIBM.SYSDUMMY1 | blockingReadConnectionTimeout=60
            oracle.jdbc.xa.client.OracleXADataSource | connectionProperties=a=1 | DUAL | oracle.jdbc.ReadTimeout=60000
            com.microsoft.sqlserver.jdbc.SQLServerXADataSource | portNumber=1 | sys.schemas | socketTimeout=60000
            com.mysql.cj.jdbc.MysqlXADataSource | url=jdbc:mysql://db/a?x=1 | DUAL | socketTimeout=60000
            org.apache.derby.jdbc.ClientXADataSource | loginTimeout=0 | SYSIBM.SYSDUMMY1 | loginTimeout=90""")
    void anXaDataSourceGetsOneSocketTimeoutAndValidation(String driver, String property, String table, String timeout)
            throws Exception {
        TestCell cell = cell(driver, REFERENCE, property);
        cell.migrate();

        String[] pair = timeout.split("=");
        for (String file : List.of("payara.sh", "wildfly.cli", "liberty-server.xml")) {
            assertThat(cell.written(file)).as(file).containsOnlyOnce(pair[0])
                    .containsPattern(pair[0] + "\\W+(add.value=\")?" + pair[1] + "\\b");
        }
        assertThat(cell.written("payara.sh"))
                .contains("isconnectvalidatereq=true", "--validationmethod table --validationtablename " + table);
        assertThat(cell.written("wildfly.cli")).contains("validate-on-match=true", "select 1 from " + table);
        assertThat(cell.written("liberty-server.xml")).contains("validationTimeout=\"5s\"");
    }

    @Test
    void aTimeoutThatBelongsInASecretUrlIsAskedFor() throws Exception {
        assertThat(cell("org.mariadb.jdbc.MariaDbDataSource", REFERENCE, "url=jdbc:mariadb://db/a?password=x")
                .replace("resources.xml", "name='DB2'", "xa='true'").migrate()).contains("needs [socketTimeout=60000]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"a/Dao.class | jdbc/Claims", "a/db.properties | claims:jdbc/Claims",
        "a/beans.xml | <jndi name=\"jdbc/Claims\"/>"})
    void createsADataSourceThatAnyStringNames(String file, String text) throws Exception {
        Path ear = Files.write(directory.resolve("claims.ear"), TestInput.zip("claims-ejb.jar",
                TestInput.zip(file, file.endsWith(".class") ? TestInput.classWithStrings(text) : text)));
        TestCell cell = cell(DB2, "");

        assertThat(cell.migrate("--ear", ear.toString())).doesNotContain("BSTP0702W");
        for (String script : List.of("payara.sh", "wildfly.cli", "liberty-server.xml")) {
            assertThat(cell.written(script)).contains("jdbc/Claims");
        }
    }

    @Test
    void aReferenceKeepsItsIsolationLevelAndTheOthersTheDataSources() throws Exception {
        TestCell cell = cell(DB2, REFERENCE + REFERENCE.replace("jdbc/db", "jdbc/other"),
                "webSphereDefaultIsolationLevel=4").write(TestCell.MODULE + "ibm-ejb-jar-ext.xml", """
                <ejb-jar-ext><message-driven name='ClaimBean'>
                <resource-ref name='jdbc/db' isolation-level='TRANSACTION_SERIALIZABLE'/>
                </message-driven></ejb-jar-ext>""");

        assertThat(cell.migrate()).contains("jdbc/db -> jdbc/Claims_SERIALIZABLE,", "jdbc/other -> jdbc/Claims\n");
        assertThat(cell.written("payara.sh")).containsPattern("--isolationlevel serializable .*Claims_SERIALIZABLE")
                .containsPattern("--isolationlevel repeatable-read .* jdbc_Claims_pool\n");
        assertThat(cell.descriptor("ibm-ejb-jar-ext.xml")).contains("TRANSACTION_SERIALIZABLE");
        assertThat(cell.written("wildfly.cli")).containsPattern("Claims_SERIALIZABLE.*=\"TRANSACTION_SERIALIZABLE\"");
        assertThat(cell.written("liberty-server.xml"))
                .contains("isolationLevel=\"TRANSACTION_REPEATABLE_READ\" jndiName=\"jdbc/Claims\"");
    }

    @Test
    void anXmiExtensionFindsItsReferenceById() throws Exception {
        TestCell cell = cell(DB2, REFERENCE).write(TestCell.MODULE + "ejb-jar.xml", """
                <ejb-jar version='3.0'><enterprise-beans><message-driven id='M'><ejb-name>ClaimBean</ejb-name>
                <resource-ref id='R'><res-ref-name>jdbc/db</res-ref-name></resource-ref>
                </message-driven></enterprise-beans></ejb-jar>""").write(TestCell.MODULE + "ibm-ejb-jar-ext.xmi", """
                <EJBJarExtension><ejbExtensions><enterpriseBean href='META-INF/ejb-jar.xml#M'/>
                <resourceRefExtensions isolationLevel='TRANSACTION_READ_UNCOMMITTED'>
                <resourceRef href='META-INF/ejb-jar.xml#R'/></resourceRefExtensions>
                </ejbExtensions></EJBJarExtension>""");

        assertThat(cell.migrate()).contains("jdbc/db -> jdbc/Claims_READ_UNCOMMITTED\n");
    }

    @ParameterizedTest
    @CsvSource({DB2 + ", jdbc, payara.sh", "org.apache.derby.jdbc.ClientXADataSource, jdbc, payara.sh wildfly.cli",
        "org.postgresql.xa.PGXADataSource, postgresql, payara.sh wildfly.cli liberty-server.xml",
        "com.ibm.db2.jcc.DB2ConnectionPoolDataSource, jdbc, ''"})
    void writesBackstopsDataSourceWhereARowCouldBeLost(String driver, String module, String wrapped)
            throws Exception {
        TestCell cell = cell(driver, REFERENCE, "databaseName=CLAIMS");

        cell.migrate();

        for (String file : List.of("payara.sh", "wildfly.cli", "liberty-server.xml")) {
            assertThat(Stream.of("io.github.backstop." + module + ".", "drivers/backstop-" + module + ".jar")
                    .map(cell.written(file)::contains)).as(file).containsOnly(wrapped.contains(file));
        }
    }

    @Test
    void theWrapperGetsEveryPropertyOfTheDriver() throws Exception {
        TestCell cell = cell("oracle.jdbc.xa.client.OracleXADataSource", REFERENCE, "URL=jdbc:oracle:thin:@db:1521:X",
                "connectionProperties=a.b=1;c=2", "dataSourceName=x;y");

        assertThat(cell.migrate()).contains("needs drivers/backstop-jdbc.jar");

        assertThat(cell.written("payara.sh").replace("\\", "")).contains("uniqueName=jdbc_Claims_pool",
                "xaDataSourceClass=oracle.", ":url=jdbc:oracle:thin:@db:1521:X", ":password=${ENV=MQ_DB_PASSWORD}",
                ":xaProperties=connectionProperties.a.b=1;connectionProperties.c=2;",
                ";dataSourceName=x;;y");
    }

    @Test
    void saysWhichDatabasesHaveNotRun() throws Exception {
        assertThat(cell("com.microsoft.sqlserver.jdbc.SQLServerXADataSource", REFERENCE).migrate())
                .contains("never run against Db2, Oracle or SQL Server", "so update it");
    }

    @Test
    void namesEachPropertyThatIsNotKnownToBeTheDrivers() throws Exception {
        TestCell cell = cell(DB2, REFERENCE, "databaseName=CLAIMS", "sslConnection=true",
                "clearSQLWarningsOnConnectionCleanup=false");

        assertThat(cell.migrate("--profile=production")).containsPattern("BSTP6701W .* property sslConnection, ")
                .containsOnlyOnce("BSTP6701W").containsPattern("BSTP0707I .*clearSQLWarningsOnConnectionCleanup");
        assertThat(cell.written("payara.sh")).contains("sslConnection").doesNotContain("clearSQLWarnings");
    }

    @Test
    void theDriversJarTellsWhichPropertiesItHas() throws Exception {
        TestInput input = new TestInput(directory);
        input.write("db2jcc4.jar", TestInput.zip("a/XADriver.class",
                new ClassGen("a.XADriver", BaseDriver.class.getName(), "", 0, null).getJavaClass().getBytes()));
        input.write("pdq.jar", TestInput.zip(BaseDriver.class));
        TestCell cell = cell("a.XADriver", REFERENCE, "sslConnection=true", "connRetries=2", "novelty=1")
                .variables("", "DRIVERS=" + directory);

        assertThat(input.migrate(cell.profile, "--ear", input.write("claims.ear",
                TestInput.zip("claims-ejb.jar", TestInput.zip("a", "b")))).lines())
                .filteredOn(line -> line.startsWith("BSTP6701W")).singleElement().asString()
                .contains("novelty, which its driver does not have");
        assertThat(input.written("payara.sh")).contains("sslConnection", "connRetries", "novelty");
        assertThat(input.results()).isEqualTo("FAILS_IF_CALLED FAILS_IF_CALLED NOTHING_FOUND");
    }

    @Test
    void saysWhereToPutAMissingDriver() throws Exception {
        assertThat(cell(DB2, REFERENCE).migrate()).contains("Copy the driver to drivers/db2jcc4.jar");
    }

    @Test
    void aDriverThatTheUserHasCopiedIsFoundAndStays() throws Exception {
        TestCell cell = cell(DB2, REFERENCE);
        Files.write(cell.root.resolve("applications/claims.ear/claims.ear"), TestInput.zip("claims-ejb.jar",
                AdapterVerdictTest.jar(TestCell.PORT_BINDING, false)));
        assertThat(cell.run(cell.profile).exit()).isOne();
        Path driver = Files.writeString(cell.output.resolve("n1.s1/drivers/db2jcc4.jar"), "driver");

        TestCell.Run again = cell.runAgain(cell.profile);

        assertThat(again.exit()).as(again.out() + again.err()).isZero();
        assertThat(again.out()).doesNotContain("Copy the driver", "Copy it to drivers");
        assertThat(driver).hasContent("driver");
    }

    @Test
    void reportsWhatIsNotADriverProperty() throws Exception {
        TestCell cell = cell(DB2, REFERENCE, "portNumber=50000", "webSphereDefaultQueryTimeout=2",
                "reauthentication=false", "a:remove()=1");

        assertThat(cell.migrate()).contains("webSphereDefaultQueryTimeout=2, which is not", "a:remove()=1, which");
        assertThat(cell.plan().dataSources().get(0).properties())
                .isEqualTo(Map.of("portNumber", "50000", "user", "claims", "loginTimeout", "10",
                        "blockingReadConnectionTimeout", "60"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:oracle:thin:app/sesame@db:1521:X", "jdbc:db2://db/X:password=sesame;",
        "jdbc:mysql://app:sesame@db/x"})
    void turnsAUrlWithAPasswordIntoAPlaceholder(String url) throws Exception {
        TestCell cell = cell(DB2, REFERENCE, "URL=${DB}").variables("", "DB=" + url);

        assertThat(cell.migrate() + cell.written("payara.sh")).contains("MQ_JDBC_CLAIMS_URL").doesNotContain("sesame");
    }

    @Test
    void keepsAnOracleUrlWithoutAPassword() throws Exception {
        assertThat(cell(DB2, REFERENCE, "URL=jdbc:oracle:thin:@db:1521:X").migrate()).contains("thin:@db:1521:X");
    }

    @Test
    void givesAReferenceWithAnotherAliasItsOwnPool() throws Exception {
        TestCell cell = cell(DB2, REFERENCE + "<resource-ref name='jdbc/audit' binding-name='jdbc/Claims'>"
                + "<authentication-alias name='auditor'/></resource-ref>");

        assertThat(cell.migrate()).contains("jdbc/db -> jdbc/Claims,", "jdbc/audit -> jdbc/Claims_auditor");
        assertThat(cell.plan().dataSources()).extracting(plan -> plan.secrets().get("password").variable())
                .containsExactly("MQ_DB_PASSWORD", "MQ_AUDITOR_PASSWORD");
        assertThat(cell.descriptor("ibm-ejb-jar-bnd.xml")).doesNotContain("authentication-alias");
    }

    @Test
    void keepsALocalDataSourceLocal() throws Exception {
        TestCell cell = cell("com.ibm.db2.jcc.DB2ConnectionPoolDataSource", REFERENCE, "databaseName=CLAIMS");
        cell.migrate();

        assertThat(cell.written("payara.sh")).contains("--restype javax.sql.ConnectionPoolDataSource");
        assertThat(cell.written("wildfly.cli")).contains(" datasource-class=com.ibm.db2.jcc.DB2SimpleDataSource");
    }

    @Test
    void reportsADataSourceThatNoReferenceUses() throws Exception {
        TestCell cell = cell(DB2, "", "databaseName=CLAIMS");

        assertThat(cell.migrate()).contains("jdbc/Claims is not migrated: no application", "databaseName=CLAIMS");
        assertThat(cell.written("payara.sh")).doesNotContain("jdbc");
    }

    @Test
    void reportsResourcesDefinedWithinAnApplication() throws Exception {
        TestCell cell = cell(DB2, REFERENCE, "URL=jdbc:db2://db/X:password=sesame;");
        cell.write("applications/claims.ear/deployments/claims/resources.xml", cell.read("resources.xml"));

        assertThat(cell.migrate()).contains("jms/ClaimsIn is not migrated: it is defined within claims.ear",
                "jdbc/Claims is not migrated: it is defined within claims.ear").doesNotContain("sesame");
    }
}

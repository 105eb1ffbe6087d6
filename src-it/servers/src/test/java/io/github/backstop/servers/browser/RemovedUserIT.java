// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import com.unboundid.ldap.sdk.OperationType;
import io.github.backstop.testing.FreePorts;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Logins by password on Payara's file, LDAP and JDBC realms. */
@ExtendWith(Installation.Shared.class)
@Tag("console")
class RemovedUserIT {

    private static final String DEFAULT_REALM = "server-config.security-service.default-realm=";
    private static final String PASSWORD = "right";

    /** Karl will leave only the choir, Lena will leave the operators, and Rolf will be removed. */
    private record Logins(PasswordLogin karl, PasswordLogin lena, PasswordLogin rolf) {
        static Logins at(Installation installation, String password) throws Exception {
            awaitRealm(installation, "karl", password);
            String console = installation.url("");
            return new Logins(new PasswordLogin(console, "karl", password),
                    new PasswordLogin(console, "lena", password), new PasswordLogin(console, "rolf", password));
        }

        void assertOnlyKarlsLasts() throws Exception {
            await().until(() -> lena.status() == 401);
            await().until(() -> rolf.status() == 401);
            assertThat(karl.status()).as("the oldest login, whose check is due too").isEqualTo(200);
        }
    }

    @Test
    void aUserWhoIsDeletedFromTheRealmLosesThePage(Installation installation) throws Exception {
        Browser browser = installation.browser();
        installation.createUser("rita", "backstop-operator");
        installation.logIn("rita", "");

        installation.server().asadmin("delete-file-user", "rita");

        browser.awaitCount("#password", 1);
        assertThat(browser.url()).isEqualTo(installation.url("login"));
    }

    @Test
    void theDirectoryAndTheDatabaseAreAskedByName(Installation installation) throws Exception {
        RunningPayara server = installation.server();
        Server database = Server.createTcpServer("-tcpPort", "0").start();
        try (InMemoryDirectoryServer directory = directory();
                Connection connection = DriverManager.getConnection("jdbc:h2:mem:users", "realm", PASSWORD);
                Statement sql = connection.createStatement()) {
            sql.execute("""
                    CREATE TABLE people(login VARCHAR, secret VARCHAR DEFAULT 'other');
                    INSERT INTO people(login) VALUES 'karl', 'lena', 'rolf';
                    CREATE TABLE teams AS SELECT login, 'backstop-operator' team FROM people
                        UNION SELECT login, 'choir' FROM people""");
            createRealms(server, directory.getListenPort(), database.getPort());
            Logins byDirectory = Logins.at(installation, PASSWORD);
            server.asadmin("set", DEFAULT_REALM + "tables");
            Logins byDatabase = Logins.at(installation, "other");

            directory.shutDown(true);
            await().until(() -> {
                assertThat(byDirectory.lena().status()).as("while the directory is down").isEqualTo(200);
                return server.log().contains("BSTP2706W console: cannot check for removed users in the realm people");
            });
            directory.startListening();

            sql.execute("""
                    DELETE FROM teams WHERE (login, team) IN (('karl', 'choir'), ('lena', 'backstop-operator'));
                    DELETE FROM people WHERE login = 'rolf'""");
            byDatabase.assertOnlyKarlsLasts();
            assertThat(byDirectory.lena().status()).as("the same name in the other realm").isEqualTo(200);

            directory.modify("cn=choir,dc=example", without("karl"));
            directory.modify("cn=mq-team,dc=example", without("lena"));
            directory.delete("uid=rolf,dc=example");
            byDirectory.assertOnlyKarlsLasts();
            assertThat(server.log()).doesNotContain("BSTP2705I", "BSTP2100W");
        } finally {
            database.stop();
            server.asadmin("set", DEFAULT_REALM + "file");
            awaitRealm(installation, Installation.OPERATOR, installation.password());
        }
    }

    /** Each realm has other passwords, so a login shows that Payara has changed its default. */
    private static void awaitRealm(Installation installation, String user, String password) {
        await().untilAsserted(() -> new PasswordLogin(installation.url(""), user, password));
    }

    private static InMemoryDirectoryServer directory() throws Exception {
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig("dc=example");
        config.setSchema(null);
        config.setListenerConfigs(InMemoryListenerConfig.createLDAPConfig("ldap", InetAddress.getLoopbackAddress(),
                FreePorts.one(), null));
        config.addAdditionalBindCredentials("cn=search", "aliased");
        config.setAuthenticationRequiredOperationTypes(OperationType.SEARCH);
        InMemoryDirectoryServer directory = new InMemoryDirectoryServer(config);
        directory.add("dn: dc=example", "objectClass: domain");
        for (String user : List.of("karl", "lena", "rolf")) {
            directory.add("dn: uid=" + user + ",dc=example", "objectClass: person", "uid: " + user,
                    "userPassword: " + PASSWORD);
        }
        for (String group : List.of("mq-team", "choir")) {
            directory.add("dn: cn=" + group + ",dc=example", "objectClass: group", "cn: " + group,
                    "member: uid=karl,dc=example", "member: uid=lena,dc=example", "member: uid=rolf,dc=example");
        }
        directory.startListening();
        return directory;
    }

    private static Modification without(String user) {
        return new Modification(ModificationType.DELETE, "member", "uid=" + user + ",dc=example");
    }

    private static void createRealms(RunningPayara server, int directory, int database) throws Exception {
        Path alias = Files.writeString(Installation.TARGET.resolve("alias.txt"), "AS_ADMIN_ALIASPASSWORD=aliased");
        Path commands = Files.writeString(Installation.TARGET.resolve("realms.txt"), """
                create-password-alias search
                create-auth-realm --classname com.sun.enterprise.security.auth.realm.ldap.LDAPRealm --property \
                'jaas-context=ldapRealm:directory="ldap://127.0.0.1:%d":base-dn="dc=example":\
                search-bind-dn="cn=search":search-bind-password="${ALIAS=search}":group-search-filter="member=%%d":\
                group-mapping="mq-team->backstop-operator"' people
                create-jdbc-connection-pool --restype javax.sql.DataSource --datasourceclassname \
                org.h2.jdbcx.JdbcDataSource --property 'URL="jdbc:h2:tcp://127.0.0.1:%d/mem:users":user=realm:\
                password=right' users
                create-jdbc-resource --connectionpoolid users jdbc/users
                create-auth-realm --classname com.sun.enterprise.security.auth.realm.jdbc.JDBCRealm --property \
                jaas-context=jdbcRealm:datasource-jndi=jdbc/users:user-table=people:user-name-column=login:\
                password-column=secret:group-table=teams:group-name-column=team:digest-algorithm=none tables
                set %speople
                """.formatted(directory, database, DEFAULT_REALM));
        server.asadmin("--passwordfile", alias.toString(), "multimode", "--file", commands.toString());
    }
}

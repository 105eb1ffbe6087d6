// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.realm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.sdk.Attribute;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.OperationType;
import com.unboundid.ldap.sdk.RDN;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.naming.NamingException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LdapUsersTest {

    private static final String BASE = "dc=example";

    private final Map<String, String> realm = new HashMap<>();
    private InMemoryDirectoryServer directory;

    @BeforeEach
    void start() throws LDAPException {
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig(BASE);
        config.setSchema(null);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig("ldap", InetAddress.getLoopbackAddress(), 0, null));
        config.addAdditionalBindCredentials("cn=search", "secret");
        config.setAuthenticationRequiredOperationTypes(OperationType.SEARCH);
        directory = new InMemoryDirectoryServer(config);
        directory.add(BASE, new Attribute("objectClass", "domain"));
        directory.startListening();
        realm.putAll(Map.of("directory", "ldap://127.0.0.1:" + directory.getListenPort(), "base-dn", BASE,
                "search-bind-dn", "cn=search", "search-bind-password", "secret"));
    }

    @AfterEach
    void stop() {
        directory.close();
    }

    private String add(String name, Attribute... attributes) throws LDAPException {
        String dn = new RDN("cn", name) + "," + BASE;
        directory.add(dn, List.of(attributes));
        return dn;
    }

    private String addUser(String name) throws LDAPException {
        return add(name, new Attribute("objectClass", "person"), new Attribute("uid", name));
    }

    private Optional<List<String>> groupsOf(String user) throws NamingException {
        return new LdapUsers(realm).groupsOf(user);
    }

    @ParameterizedTest
    @ValueSource(strings = {"olga", "Meier, Olga (ops)", "CORP\\olga", "a/b", "%d%s$1{0}*", "J\u00fcrg"})
    void findsAUserAndTheGroupsAsTheyAreNow(String name) throws Exception {
        String user = addUser(name);
        String group = add("ops", new Attribute("objectClass", "group"), new Attribute("uniqueMember", user));
        assertThat(groupsOf(name)).contains(List.of("ops"));

        directory.delete(group);
        assertThat(groupsOf(name)).contains(List.of());
        directory.delete(user);
        assertThat(groupsOf(name)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "ol*", "\\6flga", "x)(uid=olga", "olga\0"})
    void aNameIsNoFilter(String name) throws Exception {
        addUser("olga");
        realm.put("search-filter", "(|(uid=%s))");

        assertThat(groupsOf(name)).isEmpty();
    }

    @Test
    void usesTheRealmsFiltersAndDynamicGroups() throws Exception {
        add("olga", new Attribute("objectClass", "person"), new Attribute("login", "om"),
                new Attribute("memberOf", "ou=night,dc=example"));
        add("gone", new Attribute("objectClass", "person"), new Attribute("login", "gone"),
                new Attribute("disabled", "TRUE"));
        add("g1", new Attribute("objectClass", "group"), new Attribute("memberUid", "om"), new Attribute("ou", "ops"));
        realm.putAll(Map.of("search-filter", "(&(login=%s)(!(disabled=TRUE)))", "group-search-filter", "memberUid=%s",
                "group-target", "ou", "dynamic-group-search-filter", "login=%s", "dynamic-group-target", "memberOf"));

        assertThat(groupsOf("om")).contains(List.of("ops", "night"));
        assertThat(groupsOf("gone")).isEmpty();
        realm.put("group-base-dn", "ou=none," + BASE);
        assertThat(groupsOf("om")).contains(List.of());
    }

    @Test
    void aReferralThatTheRealmDoesNotFollowEndsASearch() throws Exception {
        addUser("olga");
        add("zones", new Attribute("objectClass", "referral"),
                new Attribute("ref", realm.get("directory") + "/dc=zones"));
        realm.put("java.naming.referral", "throw");

        assertThat(groupsOf("olga")).isPresent();
        assertThat(groupsOf("nobody")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"search-bind-password|expired", "base-dn|dc=other", "search-filter|(uid=%s"})
    void aFailedSearchIsNotTakenForARemoval(String property, String value) throws Exception {
        addUser("olga");
        realm.put(property, value);

        assertThatExceptionOfType(NamingException.class).isThrownBy(() -> groupsOf("olga"));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.realm;

import io.github.backstop.platform.PrivateName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.PartialResultException;
import javax.naming.ReferralException;
import javax.naming.SizeLimitExceededException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;
import javax.naming.directory.SearchControls;
import javax.naming.directory.SearchResult;
import javax.naming.ldap.LdapName;

/** Makes the searches of Payara's LDAP realm, with its properties and their defaults, but never binds as the user. */
final class LdapUsers implements UserStore {

    private static final Pattern PLACEHOLDER = Pattern.compile("%[sd]");
    private static final Pattern SPECIAL = Pattern.compile("[*()\\\\\\x00]");
    private static final int TIMEOUT_MILLIS = TIMEOUT_SECONDS * 1000;

    private final Map<String, String> realm;

    LdapUsers(Map<String, String> realm) {
        this.realm = realm;
    }

    @Override
    public Optional<List<String>> groupsOf(String user) throws NamingException {
        DirContext directory = new InitialDirContext(environment());
        try {
            List<SearchResult> found = search(directory, realm.get("base-dn"),
                    filter(realm.getOrDefault("search-filter", "uid=%s"), user, "%d"));
            return found.isEmpty() ? Optional.empty()
                    : Optional.of(groups(directory, user, found.get(0).getNameInNamespace()));
        } finally {
            directory.close();
        }
    }

    private List<String> groups(DirContext directory, String user, String dn) throws NamingException {
        String target = realm.getOrDefault("group-target", "cn");
        // the realm takes a backslash in this one filter literally
        String members = realm.getOrDefault("group-search-filter", "uniquemember=%d").replace("\\", "\\5c");
        List<String> groups = groupValues(directory, filter(members, user, dn), target);
        for (String group : groupValues(directory,
                filter(realm.getOrDefault("dynamic-group-search-filter", "uid=%s"), user, dn),
                realm.getOrDefault("dynamic-group-target", "ismemberof"))) {
            new LdapName(group).getRdns().stream().filter(part -> part.getType().equalsIgnoreCase(target)).findFirst()
                    .ifPresent(part -> groups.add(part.getValue().toString()));
        }
        return groups;
    }

    private List<String> groupValues(DirContext directory, String filter, String attribute) throws NamingException {
        List<String> values = new ArrayList<>();
        try {
            for (SearchResult entry : search(directory, realm.getOrDefault("group-base-dn", realm.get("base-dn")),
                    filter, attribute)) {
                Attribute found = entry.getAttributes().get(attribute);
                if (found != null) {
                    Collections.list(found.getAll()).forEach(value -> values.add(value.toString()));
                }
            }
            return values;
        } catch (NameNotFoundException noGroups) {
            return values; // the realm admits such a user too, with its assign-groups
        }
    }

    @SuppressWarnings("BanJNDI") // the search returns no objects, so it deserializes nothing
    private List<SearchResult> search(DirContext directory, String base, String filter, String... attributes)
            throws NamingException {
        List<SearchResult> entries = new ArrayList<>();
        NamingEnumeration<SearchResult> results = directory.search(base, filter,
                new SearchControls(SearchControls.SUBTREE_SCOPE, 0, TIMEOUT_MILLIS, attributes, false, false));
        try {
            while (results.hasMore()) {
                entries.add(results.next());
                if (entries.size() > MAX_GROUPS) {
                    throw new SizeLimitExceededException("more than " + MAX_GROUPS + " entries match " + filter);
                }
            }
        } catch (PartialResultException | ReferralException elsewhere) {
            // Active Directory ends each search of a domain with referrals, which matter only if the realm follows them
            if (realm.getOrDefault(Context.REFERRAL, "").startsWith("follow")) {
                throw elsewhere;
            }
        } finally {
            results.close();
        }
        return entries;
    }

    /** In one pass, so that a placeholder in a name stays text. The escapes are those of RFC 4515. */
    private static String filter(String template, String user, String dn) {
        return PLACEHOLDER.matcher(template).replaceAll(placeholder -> Matcher.quoteReplacement(
                SPECIAL.matcher(placeholder.group().equals("%s") ? user : dn)
                        .replaceAll(special -> "\\\\%02x".formatted((int) special.group().charAt(0)))));
    }

    private Properties environment() {
        Properties environment = new Properties();
        environment.put(Context.INITIAL_CONTEXT_FACTORY,
                realm.getOrDefault("jndiCtxFactory", "com.sun.jndi.ldap.LdapCtxFactory"));
        environment.put(Context.PROVIDER_URL, realm.get("directory"));
        Optional.ofNullable(realm.get("search-bind-dn"))
                .ifPresent(dn -> environment.put(Context.SECURITY_PRINCIPAL, dn));
        Optional.ofNullable(realm.get("search-bind-password"))
                .ifPresent(password -> environment.put(Context.SECURITY_CREDENTIALS, password));
        environment.put("com.sun.jndi.ldap.connect.timeout", String.valueOf(TIMEOUT_MILLIS));
        realm.forEach((key, value) -> {
            if (Stream.of("java.naming.", "javax.security.", "com.sun.jndi.ldap.").anyMatch(key::startsWith)) {
                environment.put(key, value);
            }
        });
        environment.put("com.sun.jndi.ldap.read.timeout", String.valueOf(TIMEOUT_MILLIS));
        // a firewall may have dropped a pooled connection, and the realm's logins need those in the pool
        environment.put("com.sun.jndi.ldap.connect.pool", "false");
        if (realm.get("directory").startsWith("ldaps://")) {
            environment.put("java.naming.ldap.factory.socket", PrivateName.PAYARA_LDAP_SOCKETS.className());
        }
        return environment;
    }
}

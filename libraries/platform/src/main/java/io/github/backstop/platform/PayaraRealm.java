// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.security.Principal;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.Subject;

/** One of Payara's authentication realms, as it runs now. The servlet API can ask a realm only with a password. */
public final class PayaraRealm {
    private static final String BUILT_IN = "com.sun.enterprise.security.";

    private final String name;
    private final Object realm;

    /** OTHER is every realm whose store is unknown, even if it has the same properties as a known one. */
    public enum Kind { FILE, LDAP, JDBC, OTHER }

    private PayaraRealm(String name, Object realm) {
        this.name = name;
        this.realm = realm;
    }

    /** Takes an empty name for the default realm. Throws ClassNotFoundException on other servers. */
    public static PayaraRealm named(String name) throws ReflectiveOperationException {
        String actual = name.isEmpty() ? (String) PrivateName.PAYARA_DEFAULT_REALM.method().invoke(null) : name;
        return new PayaraRealm(actual, PrivateName.PAYARA_REALM.method(String.class).invoke(null, actual));
    }

    /** Returns the realm that accepted this subject's password. An application or a virtual server can choose it. */
    public static Optional<String> nameIn(Subject subject) throws ReflectiveOperationException {
        for (Object credential : subject.getPrivateCredentials(PrivateName.PAYARA_REALM_OF_LOGIN.type())) {
            if (PrivateName.PAYARA_REALM_OF_LOGIN.call(credential) instanceof String name) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the groups and users that an application's descriptors map to any role. Empty unless they map one of the
     * given roles, because Payara answers for an unknown context too.
     *
     * @param context the application's policy context in Jakarta Authorization
     */
    public static Optional<List<String>> namesWithRoles(String context, List<String> roles)
            throws ReflectiveOperationException {
        Object mappers = PrivateName.PAYARA_LOCATOR.method(Class.class, Annotation[].class).invoke(
                PrivateName.PAYARA_SERVICES.method().invoke(null), PrivateName.PAYARA_ROLE_MAPPERS.type(),
                new Annotation[0]);
        Map<?, ?> mapping = (Map<?, ?>) PrivateName.PAYARA_ROLE_MAPPING.method()
                .invoke(PrivateName.PAYARA_ROLE_MAPPERS.method(String.class).invoke(mappers, context));
        return roles.stream().noneMatch(mapping::containsKey) ? Optional.empty() : Optional.of(mapping.values().stream()
                .flatMap(subject -> ((Subject) subject).getPrincipals().stream()).map(Principal::getName).toList());
    }

    public String name() {
        return name;
    }

    /** Payara and GlassFish keep these classes in different packages. */
    public Kind kind() {
        return switch (realm.getClass().getName().startsWith(BUILT_IN) ? realm.getClass().getSimpleName() : "") {
            case "FileRealm" -> Kind.FILE;
            case "LDAPRealm" -> Kind.LDAP;
            case "JDBCRealm" -> Kind.JDBC;
            default -> Kind.OTHER;
        };
    }

    /** Returns the running realm's value, in which aliases and variables are resolved. It keeps only some. */
    public Optional<String> property(String key) throws ReflectiveOperationException {
        return Optional.ofNullable((String) PrivateName.PAYARA_REALM_PROPERTY.method(String.class).invoke(realm, key));
    }

    /** Returns every configured property, with the running realm's value where it has one. */
    public Map<String, String> properties() throws ReflectiveOperationException {
        Object config = PrivateName.PAYARA_LOCATOR.method(Class.class, String.class, Annotation[].class).invoke(
                PrivateName.PAYARA_SERVICES.method().invoke(null), PrivateName.PAYARA_SECURITY.type(),
                "default-instance-name", new Annotation[0]);
        Map<String, String> properties = new HashMap<>();
        for (Object each : (List<?>) PrivateName.PAYARA_REALMS.method()
                .invoke(PrivateName.PAYARA_SECURITY.method().invoke(config))) {
            if (name.equals(PrivateName.PAYARA_REALM_NAME.method().invoke(each))) {
                for (Object property : (List<?>) PrivateName.PAYARA_REALM_SETTINGS.method().invoke(each)) {
                    String key = (String) PrivateName.PAYARA_PROPERTY_NAME.method().invoke(property);
                    properties.put(key,
                            property(key).orElse((String) PrivateName.PAYARA_PROPERTY_VALUE.method().invoke(property)));
                }
            }
        }
        return properties;
    }

    /** Returns empty if there is no such user. Throws if the realm has no look-up by name, as most have not. */
    public Optional<List<String>> groupsOf(String user) throws ReflectiveOperationException {
        try {
            // first, because a realm without it may give groups from a cache
            PrivateName.PAYARA_REALM_USER.method(String.class).invoke(realm, user);
        } catch (InvocationTargetException refused) {
            if (refused.getCause().getClass().getSimpleName().equals("NoSuchUserException")) {
                return Optional.empty();
            }
            throw refused;
        }
        return Optional.of(Collections.list((Enumeration<?>) PrivateName.PAYARA_REALM_GROUPS.method(String.class)
                .invoke(realm, user)).stream().map(String::valueOf).toList());
    }

    /** Has a file realm read its key file, as asadmin does. That replaces the realm, so ask for it by name again. */
    public void reload() throws ReflectiveOperationException {
        PrivateName.PAYARA_REALM_RELOAD.method().invoke(realm);
    }
}

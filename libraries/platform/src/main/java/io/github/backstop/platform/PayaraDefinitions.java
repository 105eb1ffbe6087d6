// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static io.github.backstop.platform.PayaraBeans.get;
import static io.github.backstop.platform.PayaraBeans.text;

import io.github.backstop.platform.JdbcPool.Enlistment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.XADataSource;

/**
 * Reads the data sources of {@code @DataSourceDefinition} and of the descriptors' {@code data-source}. They are not in
 * Payara's configuration, which is all that its JdbcRecoveryResourceHandler asks.
 */
public final class PayaraDefinitions {

    private static final List<PrivateName> PARTS = List.of(PrivateName.PAYARA_MODULES, PrivateName.PAYARA_EXTENSIONS,
            PrivateName.PAYARA_EJBS, PrivateName.PAYARA_INTERCEPTORS, PrivateName.PAYARA_MANAGED_BEANS);

    private PayaraDefinitions() { }

    /** Returns the data sources for that database and user which will not be recovered. Empty on other servers. */
    public static List<JdbcPool> unrecovered(String database, String user) {
        try {
            return unrecovered(PayaraSetup.dataSources(), database, user);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
            return List.of(); // the check reports a Payara that cannot be read
        }
    }

    /** A branch does not tell its pool. So none counts if a pool of the domain may be the one, or recovers it. */
    public static List<JdbcPool> unrecovered(List<JdbcPool> pools, String database, String user) {
        List<JdbcPool> candidates = pools.stream()
                .filter(pool -> pool.savesDecisions() && pool.database().name().equals(database))
                .filter(pool -> pool.database().user().isEmpty() || pool.database().user().equals(user)).toList();
        return candidates.stream().anyMatch(pool -> pool.enlistment() == Enlistment.XA) ? List.of() : candidates;
    }

    static List<JdbcPool> read() throws ReflectiveOperationException {
        Object registry = PayaraSetup.service(PrivateName.PAYARA_APPLICATIONS.className());
        Class<?> descriptor = PrivateName.PAYARA_MODULES.type();
        List<JdbcPool> found = new ArrayList<>();
        for (Object name : all(registry, PrivateName.PAYARA_APPLICATIONS).toList()) {
            Object info = registry.getClass().getMethod("get", String.class).invoke(registry, name);
            Object application = info == null || get(info, "AppClassLoader") == null ? null
                    : info.getClass().getMethod("getMetaData", Class.class).invoke(info, descriptor);
            if (application != null) {
                within(application, (ClassLoader) get(info, "AppClassLoader")).forEach(found::add);
            }
        }
        return found.stream().distinct().toList();
    }

    private static Stream<JdbcPool> within(Object part, ClassLoader outer) {
        ClassLoader loader = has(part, PrivateName.PAYARA_MANAGED_BEANS)
                && get(part, "ClassLoader") instanceof ClassLoader ofModule ? ofModule : outer;
        return Stream.concat(all(part, PrivateName.PAYARA_DEFINITIONS)
                        .filter(PrivateName.PAYARA_DATA_SOURCE::isClassOf)
                        .map(definition -> pool(definition, loader)),
                PARTS.stream().flatMap(kind -> all(part, kind)).flatMap(inner -> within(inner, loader)));
    }

    private static JdbcPool pool(Object definition, ClassLoader loader) {
        Map<String, String> properties = new HashMap<>();
        ((Map<?, ?>) get(definition, "Properties")).forEach((key, value) -> properties.put("" + key, "" + value));
        for (String attribute : List.of("Url", "ServerName", "PortNumber", "DatabaseName", "User")) {
            properties.put(attribute, text(definition, attribute));
        }
        // the annotation's defaults
        properties.remove("PortNumber", "-1");
        if (!properties.get("Url").isEmpty()) {
            properties.remove("ServerName", "localhost");
        }
        return JdbcPool.of(text(definition, "Name"), text(definition, "ClassName"), enlistment(definition, loader),
                properties);
    }

    private static Enlistment enlistment(Object definition, ClassLoader loader) {
        try {
            if (!Boolean.parseBoolean(new ServerObject(definition).text("isTransactional"))) {
                return Enlistment.NONE;
            }
            return XADataSource.class.isAssignableFrom(Class.forName(text(definition, "ClassName"), false, loader))
                    ? Enlistment.XA : Enlistment.LOCAL;
        } catch (ReflectiveOperationException | LinkageError e) {
            return Enlistment.UNKNOWN;
        }
    }

    /** Each kind of descriptor has only some of the collections. */
    private static Stream<?> all(Object part, PrivateName getter) {
        String attribute = getter.member().substring("get".length());
        return has(part, getter) && get(part, attribute) instanceof Collection<?> items
                ? List.copyOf(items).stream() : Stream.empty();
    }

    private static boolean has(Object part, PrivateName getter) {
        return Arrays.stream(part.getClass().getMethods())
                .anyMatch(method -> method.getName().equals(getter.member()) && method.getParameterCount() == 0);
    }
}

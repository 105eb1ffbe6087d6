// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import io.github.backstop.platform.JdbcPool.Mistake;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the settings of an XA pool that Payara accepts although they do not work. It loads the class only at the first
 * connection, and drops each property that has no setter. A mistake never quotes a value, which could be a password.
 */
final class PayaraPoolMistakes {

    /** The properties that Payara reads itself. */
    private static final Pattern OF_THE_POOL = Pattern.compile("userName|driverProperties|matchConnections"
            + "|associateWithThread|lazyConnection(Association|Enlistment)|pool(DataStructure|WaitQueue)|maxCacheSize"
            + "|dataStructureParameters|jdbc30DataSource|dynamic-reconfiguration-wait-timeout-in-seconds"
            + "|prefer-validate-over-recreate|statement-cache-type|number-of-top-queries-to-report"
            + "|time-to-keep-queries-in-minutes", Pattern.CASE_INSENSITIVE);
    private static final String CORRECT = "correct the pool's properties. See libraries/jdbc/README.md";

    private PayaraPoolMistakes() { }

    static List<Mistake> of(String className, PayaraProperties properties) {
        Class<?> type;
        try {
            // An adapter sees the server's libraries and no application's, as recovery does.
            type = Class.forName(className, false, PayaraPoolMistakes.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            return List.of(new Mistake("the server cannot load its class " + className, "correct the name, or add "
                    + "its jar and the driver's with asadmin add-library, or --addlibs on Payara Micro"));
        }
        List<Mistake> found = new ArrayList<>();
        if (className.equals(JdbcPool.WRAPPER)) {
            dropped(type, properties, "correct the name, or move a driver's property into xaProperties")
                    .ifPresent(found::add);
            refusal(type, properties).ifPresent(text -> found.add(new Mistake(text, CORRECT)));
        } else if (className.equals(JdbcPool.BACKSTOP_POSTGRESQL)) {
            dropped(type, properties, "correct the name, or move the property into the URL").ifPresent(found::add);
        }
        return List.copyOf(found);
    }

    private static Optional<Mistake> dropped(Class<?> type, PayaraProperties properties, String remedy) {
        Set<String> names = properties
                .read(name -> !OF_THE_POOL.matcher(name).matches() && setter(type, name).isEmpty()).keySet();
        return names.isEmpty() ? Optional.empty() : Optional.of(new Mistake("Payara ignores "
                + String.join(", ", names) + ", because " + type.getSimpleName() + " has no such property", remedy));
    }

    /** Any password will do for a pool without a mistake. Otherwise it matters whether the real one is empty. */
    private static Optional<String> refusal(Class<?> type, PayaraProperties properties) {
        Predicate<String> passedOn = name -> setter(type, name).isPresent();
        Predicate<String> isPassword = "password"::equalsIgnoreCase;
        Map<String, String> trial = properties.read(passedOn.and(isPassword.negate()));
        properties.names().stream().filter(isPassword).forEach(name -> trial.put(name, "unread"));
        if (refusal(type, trial).isEmpty()) {
            return Optional.empty();
        }
        return refusal(type, properties.read(passedOn));
    }

    /** Asks a wrapper with the pool's properties, which does not connect. */
    private static Optional<String> refusal(Class<?> type, Map<String, String> properties) {
        try {
            Object wrapper = type.getConstructor().newInstance();
            for (Map.Entry<String, String> property : properties.entrySet()) {
                Optional<Method> setter = setter(type, property.getKey());
                if (setter.isPresent() && !set(wrapper, setter.get(), property.getValue())) {
                    return Optional.of("the value of " + property.getKey() + " is invalid");
                }
            }
            type.getMethod("validate").invoke(wrapper);
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            return Optional.of(e.getCause() instanceof SQLException refused ? "it cannot connect: "
                    + refused.getMessage() : "its settings could not be checked: " + e.getClass().getName());
        }
    }

    private static boolean set(Object wrapper, Method setter, String value) throws IllegalAccessException {
        try {
            setter.invoke(wrapper, setter.getParameterTypes()[0] == int.class ? Integer.valueOf(value) : value);
            return true;
        } catch (IllegalArgumentException | InvocationTargetException invalid) {
            return false;
        }
    }

    private static Optional<Method> setter(Class<?> type, String property) {
        return Arrays.stream(type.getMethods()).filter(method -> method.getParameterCount() == 1
                && method.getName().equalsIgnoreCase("set" + property)).findFirst();
    }
}

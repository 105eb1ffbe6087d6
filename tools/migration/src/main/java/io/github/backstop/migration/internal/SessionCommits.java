// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.internal;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds code that ends a JMS session's transaction itself, or has Spring do so. By default there is none. */
final class SessionCommits {
    private static final Pattern CALL = Pattern.compile(
            "(javax|jakarta)\\.jms\\.(\\w*Session|JMSContext)\\.(commit|rollback) .*");
    /**
     * Any listener counts, because the archive need not tell whether it is transacted: that can be a placeholder's
     * value, and it is Spring Boot's default.
     */
    private static final Pattern OF_SPRING = Pattern.compile("JmsTransactionManager"
            + "|springframework[./]jms[./](listener[./]\\w*Container|config[./]\\w*ContainerFactory"
            + "|annotation[./]JmsListener)|springframework[./]integration[./](dsl[./])?jms|camel[./]component[./]jms");
    private static final Pattern TRANSACTED = Pattern.compile("[sS]ession[-.]?[tT]ransacted");
    private static final Pattern SPRING_SCHEMA = Pattern.compile("springframework\\.org/schema/(integration/)?jms");
    private static final Pattern LISTENER_ELEMENT = Pattern.compile("[<:](listener-container"
            + "|message-driven-channel-adapter|inbound-gateway|(publish-subscribe-)?channel)[\\s>]");
    private static final String REMEDY = " outside a global transaction, set applicationSessions=WEBSPHERE on its "
            + "factory";

    private final Map<Path, String> findings = new TreeMap<>();

    void add(Path file, String entry, byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        boolean code = entry.endsWith(".class");
        if (code && text.contains("/jms/") && MethodCalls.anyMatch(entry, bytes, CALL)) {
            findings.put(file, "commits or rolls back a JMS session itself, which the new factories refuse after they "
                    + "have sent or received its messages; if it does so" + REMEDY);
        } else if (usesSpring(code ? text : ApiUsage.withoutComments(text), code)) {
            findings.put(file, "has a JMS listener or transaction of Spring's. The new factories cannot roll its "
                    + "session back, so a received message that fails is lost, and sends are final; if it runs"
                    + REMEDY + ", and keep the listener transacted");
        }
    }

    private static boolean usesSpring(String text, boolean code) {
        if (OF_SPRING.matcher(text).find()) {
            return true;
        }
        if (TRANSACTED.matcher(text).find()) {
            return !code || text.contains("springframework"); // any class may have a field of that name
        }
        return SPRING_SCHEMA.matcher(text).find() && LISTENER_ELEMENT.matcher(text).find();
    }

    List<Change> changes() {
        return findings.entrySet().stream().map(one -> new Change(one.getKey(), one.getValue()).whenCalled()).toList();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static io.github.backstop.platform.LibertySetup.FACTORY_CLASS;
import static io.github.backstop.platform.LibertySetup.PROPERTIES;

import java.util.List;
import java.util.Map;

/**
 * One of Backstop's connection factories with XA in Liberty's configuration.
 *
 * @param queueManager empty if it has its adapter's
 * @param userName     empty if it has its adapter's
 */
public record LibertyFactory(String name, String queueManager, String userName, boolean hasRecoveryLogin) {

    /**
     * @param ofServer any class of one of Liberty's bundles
     * @throws IllegalStateException if this version of Liberty cannot be read
     */
    public static List<LibertyFactory> all(Class<?> ofServer) {
        try {
            return LibertySetup.configurations(ofServer, "(" + FACTORY_CLASS + "=io.github.backstop.*)").stream()
                    .filter(element -> !text(element, "transactionSupport").matches("(No|Local)Transaction"))
                    .map(LibertyFactory::of).toList();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e.toString(), e);
        }
    }

    private static LibertyFactory of(Map<String, String> element) {
        return new LibertyFactory(element.getOrDefault("jndiName", element.get("id")),
                text(element, PROPERTIES + "queueManager"), text(element, PROPERTIES + "userName"),
                !text(element, "recoveryAuthDataRef").isEmpty());
    }

    private static String text(Map<String, String> element, String key) {
        return element.getOrDefault(key, "").strip();
    }
}

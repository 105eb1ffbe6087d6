// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.edit;

import io.github.backstop.description.application.Namespace;
import java.util.List;
import java.util.Map;

/**
 * What the plan has decided for the input's own files.
 *
 * @param sessions     of each bean, by the id of its activation specification
 * @param applications those whose archives were given
 */
public record EditPlan(Namespace namespace, boolean production, Map<String, List<Sessions>> sessions,
                       List<GivenApplication> applications) {

    /**
     * A bean's number of sessions.
     *
     * @param ownDepth the bean's own maxPoolDepth, which overrides the server's; empty if none is known
     */
    public record Sessions(String planned, String ownDepth) {

        public static Sessions of(Map<String, String> portSettings, Map<String, String> beanProperties) {
            return new Sessions(portSettings.get("maximumSessions"), beanProperties.getOrDefault("maxPoolDepth", ""));
        }

        /** Returns whether the server allows less than the bean asks for, which only maximumSessions can say. */
        public boolean isCapped() {
            return ownDepth.matches("[1-9]\\d*") && !ownDepth.equals(planned);
        }
    }

    /** An archive, and whether it must see the adapter's classes. */
    public record GivenApplication(String fileName, boolean needsMqClient) { }
}

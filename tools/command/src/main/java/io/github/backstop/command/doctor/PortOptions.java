// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import io.github.backstop.port.config.PortProperties;
import io.github.backstop.port.explain.Situation;
import io.github.backstop.port.explain.SituationProperties;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that describe the ports which will read the queues. */
final class PortOptions {

    private static final int MOST_SERVERS = 10_000;

    @Option(names = "--setting", paramLabel = "NAME=VALUE",
            description = "A property of those ports, such as profile=production. Default: none, as on WebSphere.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--maximum-retries", paramLabel = "N", description = "The same as --setting maximumRetries=N.")
    private Integer maximumRetries;

    @Option(names = "--servers", paramLabel = "N", description = "How many servers run those ports. Default: 1.")
    private Integer servers;

    void validate(boolean hasInputQueue) {
        if (maximumRetries != null && (!hasInputQueue || maximumRetries < -1)) {
            throw new IllegalArgumentException("--maximum-retries needs a QUEUE, and -1 or more");
        } else if (!settings.isEmpty() && !hasInputQueue) {
            throw new IllegalArgumentException("--setting needs a QUEUE");
        } else if (servers != null && (!hasInputQueue || servers < 1 || servers > MOST_SERVERS)) {
            throw new IllegalArgumentException("--servers needs a QUEUE, and a number from 1 to " + MOST_SERVERS);
        }
        Situation.of(values()); // refuses unknown names and bad values
    }

    int servers() {
        return servers == null ? 1 : servers;
    }

    Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        if (maximumRetries != null) {
            values.put(PortProperties.MAXIMUM_RETRIES.name(), maximumRetries.toString());
        }
        for (String setting : settings) {
            String[] pair = setting.split("=", 2);
            if (pair.length != 2 || pair[1].isBlank() || values.put(pair[0], pair[1]) != null) {
                throw new IllegalArgumentException("--setting '" + setting + "': give each once, as NAME=VALUE");
            } else if (PortProperties.TABLE.find(pair[0]).isEmpty()
                    && !pair[0].equals(SituationProperties.NON_ASF_TIMEOUT.name())) {
                throw new IllegalArgumentException("--setting " + pair[0] + " is no listener port property");
            }
        }
        return values;
    }
}

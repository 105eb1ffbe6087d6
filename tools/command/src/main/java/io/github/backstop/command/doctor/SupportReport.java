// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.connector.AddressStatus;
import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.dlq.Reasons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.json.JSONObject;

/** The results of the acceptance test in a form that a user can send: no secret, user name or host is in it. */
final class SupportReport {
    /** The properties whose values say nothing about the site. Of the others, only the name is reported. */
    private static final Set<String> SHOWN = Set.of("transportType", "sslCipherSuite", "sslFipsRequired",
            "shareConvAllowed", "addressTimeout");
    /** These values occur in ordinary text, which must stay readable. */
    private static final Pattern HARMLESS = Pattern.compile("(?i)\\d{0,5}|true|false|yes|no");
    /** A host as IBM's client quotes it, or as host(port). A channel table or the name service may have supplied it. */
    private static final Pattern HOST = Pattern.compile(
            "(?<=host ')[^']*|(?<![\\w.-])(?!BOTHRESH)[\\w.:-]+(?=\\(\\d+\\))|(?<=UnknownHostException: )[^ :]+");
    private static final String HIDDEN = "***";

    private final Map<String, String> properties;
    private final List<JSONObject> addresses = new ArrayList<>();
    private final JSONObject environment = new JSONObject().put("java", Runtime.version().toString())
            .put("backstop", Objects.requireNonNullElse(SupportReport.class.getPackage().getImplementationVersion(),
                    "development build"))
            .put("client", String.valueOf(MQException.class.getPackage().getImplementationVersion()));

    SupportReport(Map<String, String> properties) {
        this.properties = properties;
    }

    void describe(MQQueueManager manager) throws MQException {
        int[] values = new int[3];
        manager.inquire(new int[] {CMQC.MQIA_PLATFORM, CMQC.MQIA_COMMAND_LEVEL, CMQC.MQIA_CODED_CHAR_SET_ID}, values,
                new byte[0]);
        environment.put("platform", values[0]).put("commandLevel", values[1]).put("ccsid", values[2]);
    }

    /** An address appears by the number of its entry, and a failure by its reason code, because texts name hosts. */
    void describe(List<AddressStatus> tried) {
        tried.forEach(address -> addresses.add(new JSONObject().put("entry", address.entry() + 1)
                .put("status", (address.failure().isEmpty() ? Finding.Status.OK : Finding.Status.WARNING).name())
                .put("reason", address.failure().flatMap(ConnectionChecks::mqFailure)
                        .map(failure -> Reasons.describe(failure.getReason())).orElse(""))));
    }

    JSONObject environment() {
        return environment;
    }

    void write(Path file, Map<Probe, Finding> results) throws IOException {
        JSONObject settings = new JSONObject();
        properties.forEach((name, value) -> settings.put(name, SHOWN.contains(name) ? value : HIDDEN));
        List<JSONObject> probes = results.entrySet().stream().map(result -> new JSONObject()
                .put("probe", result.getKey().id()).put("status", result.getValue().status().name())
                .put("text", hide(result.getValue().text()))).toList();
        Files.writeString(file, new JSONObject().put("environment", environment).put("properties", settings)
                .put("addresses", addresses).put("probes", probes)
                .put("verdicts", Verdict.of(results).stream().map(Verdict::toJson).toList())
                .toString(2) + "\n", StandardOpenOption.CREATE_NEW);
    }

    String hide(String text) {
        String hidden = text;
        // longest first, because one value may contain another
        for (String value : properties.keySet().stream().filter(this::isHidden).map(properties::get)
                .sorted(Comparator.comparingInt(String::length).reversed()).toList()) {
            hidden = hidden.replaceAll("(?<!\\p{Alnum})" + Pattern.quote(value) + "(?!\\p{Alnum})", HIDDEN);
        }
        return HOST.matcher(hidden).replaceAll(HIDDEN);
    }

    private boolean isHidden(String name) {
        boolean secret = ConnectionProperties.TABLE.find(name).filter(PropertyDefinition::confidential).isPresent();
        String value = properties.get(name);
        return !value.isEmpty() && (secret || (!SHOWN.contains(name) && !HARMLESS.matcher(value).matches()));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;

/** Finds a property as the MQRFH2 stores it, or as a JMS programmer writes it. */
final class PropertySearch {
    private static final String GROUP_ID = "JMSXGroupID";
    private static final Map<String, String> JMS_NAMES = Map.of(GROUP_ID, "jms.Gid", "JMSXGroupSeq", "jms.Seq",
            "JMSType", "mcd.Type", "JMSCorrelationID", "jms.Cid");
    private static final Map<String, String> BOOLEANS = Map.of("1", "true", "0", "false");

    private PropertySearch() {
    }

    /** @param condition {@code name} or {@code name=value} */
    static boolean matches(BrowsedMessage message, String condition) {
        String[] parts = condition.split("=", 2);
        String key = message.properties().containsKey("usr." + parts[0]) ? "usr." + parts[0]
                : JMS_NAMES.getOrDefault(parts[0], parts[0]);
        String value = message.properties().getOrDefault(key, inDescriptor(message.letter().descriptor(), parts[0]));
        if (value == null || parts.length == 1) {
            return value != null;
        }
        return value.equals(parts[1]) || (message.booleans().contains(key) && parts[1].equals(BOOLEANS.get(value)));
    }

    /** Returns what JMS reports for a sender that wrote no MQRFH2; null for nothing. */
    private static String inDescriptor(MQMessage descriptor, String name) {
        boolean grouped = !Arrays.equals(descriptor.groupId, CMQC.MQGI_NONE);
        return switch (name) {
            case GROUP_ID -> grouped ? id(descriptor.groupId) : null;
            case "JMSXGroupSeq" -> grouped ? String.valueOf(descriptor.messageSequenceNumber) : null;
            case "JMSCorrelationID" -> Arrays.equals(descriptor.correlationId, CMQC.MQCI_NONE) ? null
                    : id(descriptor.correlationId);
            default -> null;
        };
    }

    private static String id(byte[] bytes) {
        return "ID:" + HexFormat.of().formatHex(bytes);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.port.management.ScannedRow;
import java.util.List;
import java.util.Map;

/** The part of a port's MXBean that concerns failed messages. */
public interface ListenerPortMXBean {
    String getState();

    String getNextAttempt();

    String getDestination();

    long getCommitted();

    long getRolledBack();

    long getMoved();

    int getActiveSessions();

    List<Setting> getSettingsInForce();

    /** Returns null if the message has not failed recently. */
    RecentFailure getFailure(String messageId);

    Map<String, String> getStatus();

    List<ScannedRow> scanMessages(String place, List<String> texts);

    /** Returns null if the message is not there. */
    Content readMessage(String place, String messageId, int longestBody);

    String handleMessage(String verb, String place, String messageId, String operator);

    String resendMessage(String place, String messageId, String failedOn, String operator);

    record Setting(String name, String value) {
    }

    record RecentFailure(List<String> times) {
    }

    record Summary(String messageId, String putTime, String format, String origin) {
    }

    record Content(Summary message, Map<String, String> headers, String body, boolean text, boolean whole) {
    }
}

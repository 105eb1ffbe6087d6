// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.PortStatus.Wait;
import io.github.backstop.port.status.StatusDetails;
import java.util.HashMap;
import java.util.Map;

/** The attribute {@code Status} of a {@link FakePort}, which agrees with its other attributes as a real port's does. */
record FakeStatus(Map<String, Object> attributes) {

    Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>(StatusDetails.NONE.fields());
        fields.putAll(PortStatus.read(Map.of("condition", condition().name(), "state", text("State"),
                "stoppedBy", text("StoppedBy"), "waitsFor", waitsFor(), "cause", cause())).fields());
        fields.put("keepOrder", "false");
        return fields;
    }

    Condition condition() {
        if (!text("Condition").isEmpty()) {
            return Condition.valueOf(text("Condition"));
        }
        return switch (text("State")) {
            case "STOPPED" -> text("StoppedBy").isEmpty() || is("Starting") ? Condition.STARTING : Condition.STOPPED;
            case "RECOVERING" -> is("Paused") ? Condition.PAUSED : Condition.RECOVERING;
            case "STARTED" -> whileStarted();
            default -> Condition.valueOf(text("State"));
        };
    }

    private Condition whileStarted() {
        if (is("Stalled")) {
            return Condition.STALLED;
        }
        return text("Problem").isEmpty() ? Condition.STARTED : Condition.PROBLEM;
    }

    private String waitsFor() {
        return switch (condition()) {
            case STOPPED -> (text("NextAttempt").isEmpty() ? Wait.START : Wait.RESTART).name();
            case RECOVERING -> Wait.CONNECTION.name();
            case PAUSED -> Wait.OUTAGE.name();
            case RETRYING -> Wait.FAILED_MESSAGE.name();
            default -> text("StalledBy");
        };
    }

    private String cause() {
        if (is("Paused")) {
            return text("PauseCause");
        }
        return text(text("StoppedBy").equals("POISON") ? "LastFailure" : "FailingCause");
    }

    private String text(String attribute) {
        return (String) attributes.getOrDefault(attribute, "");
    }

    private boolean is(String attribute) {
        return (Boolean) attributes.getOrDefault(attribute, false);
    }
}

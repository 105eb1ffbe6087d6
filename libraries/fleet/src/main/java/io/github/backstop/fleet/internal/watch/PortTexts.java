// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.internal.watch;

import io.github.backstop.fleet.internal.member.Diagnosis;
import io.github.backstop.fleet.internal.member.FleetPort;
import io.github.backstop.fleet.internal.member.FleetPort.Share;
import io.github.backstop.fleet.internal.watch.Successes.Success;
import io.github.backstop.port.internal.privacy.Privacy;
import io.github.backstop.port.internal.status.StatusDetails.Trait;
import java.util.StringJoiner;

/**
 * The texts of a port's notifications. Their reader has nothing else, and must learn which queue is read, whether its
 * messages are safe, and whether somebody must act.
 */
record PortTexts(FleetPort port, Success success) {
    private static final String CHECK = " Check where they went, and that the cause is fixed.";

    /** @param where on how many servers, or empty */
    String firing(Diagnosis diagnosis, Share share, String where) {
        StringJoiner text = new StringJoiner(" ");
        text.add(subject() + where + ": " + diagnosis.brief().get(0) + ".");
        String exception = share.condition().details().exception();
        if (!exception.isEmpty() && diagnosis.cause().contains(exception)) {
            text.add("The exception is " + Privacy.ofThisServer().text(exception) + ".");
        }
        diagnosis.brief().stream().skip(1).map(Diagnosis::sentence).forEach(text::add);
        if (mayBeMissingSubscriber()) {
            text.add("Backstop cannot tell whether the port has a non-durable subscription to a topic, whose "
                    + "messages would be lost.");
        }
        if (!diagnosis.cause().isEmpty()) {
            text.add("For details, see this port in the Backstop console, or its application's log.");
        }
        return text.toString();
    }

    String deployed() {
        return subject() + " is deployed again." + firstDelivery();
    }

    String started() {
        return subject() + " is no longer stopped." + firstDelivery();
    }

    /** The end of a pause or a stall. */
    String resumed() {
        String news = subject() + " no longer holds up messages.";
        if (success == Success.SEEN) {
            return news + firstDelivery() + " If a message was moved to a backout queue, that queue has its own alert.";
        }
        return news + faultMayRemain() + " Backstop cannot tell whether messages that waited are safe: they may have "
                + "been moved or removed, or have expired." + CHECK;
    }

    /** The end of a lost connection, during which no message was seen. */
    String reconnected() {
        String news = subject() + " is connected again." + faultMayRemain();
        if (isNonDurable()) {
            return news;
        }
        return news + " No message was seen waiting or failing, and the queue keeps persistent messages unless they "
                + "expire.";
    }

    String noneFailing() {
        String news = subject() + " has no failing messages left on its queue.";
        if (success == Success.SEEN) {
            return news + succeeded() + " The failing ones succeeded, were moved or removed, or have expired; Backstop "
                    + "cannot tell which. A backout queue that holds one has its own alert. No action is needed unless "
                    + "the senders set an expiry; if they do, tell them.";
        }
        return news + faultMayRemain() + " Backstop cannot tell whether those messages are safe: they may have been "
                + "moved or removed, or have expired." + CHECK;
    }

    /** @param before how many servers had the port */
    String unwatched(Trouble.Kind kind, int before) {
        String waiting = isNonDurable() ? "." : ", and waiting messages stay on the queue for them.";
        return subject() + " has left " + (before - port.servers()) + " of " + before + " servers, and is no longer "
                + "watched there. On the others it is not " + kind.event() + waiting + " The port needs no action if "
                + "it was meant to leave. Otherwise, fix the cause that its " + kind.event() + " alert gave, and "
                + "bring it back.";
    }

    boolean isNonDurable() {
        return port.worst().condition().details().has(Trait.NON_DURABLE);
    }

    /** The kind of a missing port's destination is not stored, but a queue is polled under its own name. */
    private boolean mayBeMissingSubscriber() {
        return port.isMissing() && !port.known().orElseThrow().queues().input().equals(port.destination());
    }

    private String firstDelivery() {
        String news = success == Success.SEEN ? succeeded() : " No successful delivery has been seen yet.";
        if (isNonDurable()) {
            return news;
        }
        return news + " Any waiting messages stay on the queue until they are delivered or expire.";
    }

    private String succeeded() {
        return " A delivery has succeeded since" + (port.servers() > 1 ? ", on at least one server." : ".");
    }

    private String faultMayRemain() {
        return noSuccess() + ", so the fault may remain.";
    }

    private String noSuccess() {
        return success == Success.NONE ? " No delivery has succeeded since" : " No delivery is known to have succeeded";
    }

    private String subject() {
        return "Port " + PortNames.of(port);
    }
}

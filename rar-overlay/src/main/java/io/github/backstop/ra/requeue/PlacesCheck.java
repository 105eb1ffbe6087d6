// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.log.Counted;
import io.github.backstop.connector.authority.Authority;
import io.github.backstop.connector.authority.AuthorityProbe;
import io.github.backstop.connector.authority.Feature;
import io.github.backstop.connector.authority.Grantee;
import io.github.backstop.connector.authority.Resource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.Activation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Looks, when a port starts, whether the queues that take messages which fail too often will do so: whoever moves them,
 * IBM's client or the port, an operator should not learn it from the first poison message. It only warns, each time
 * with the command that would help.
 */
public final class PlacesCheck {
    private static final int OUTPUT = CMQC.MQOO_OUTPUT | CMQC.MQOO_PASS_ALL_CONTEXT | CMQC.MQOO_FAIL_IF_QUIESCING;
    private static final int INQUIRE = CMQC.MQOO_INQUIRE | CMQC.MQOO_FAIL_IF_QUIESCING;
    private static final int HIGHEST_COUNT_ON_ZOS = 255;
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final int[] SELECTORS = {CMQC.MQIA_INHIBIT_PUT, CMQC.MQIA_CURRENT_Q_DEPTH, CMQC.MQIA_MAX_Q_DEPTH,
        CMQC.MQIA_MAX_MSG_LENGTH};

    private final MqConnections connections;
    private final String port;
    private final SourceQueue source;
    private final List<String> warnings = new ArrayList<>(); // only the thread of the check uses it

    /** @param source that the port delivers from; is asked who it is, if it has not been yet */
    public PlacesCheck(MqConnections connections, String port, SourceQueue source) {
        this.connections = connections;
        this.port = port;
        this.source = source;
    }

    /** Waits only a moment for the answer, and never fails: advice must not cost a consumer that works. */
    public void run(Activation activation) throws InterruptedException {
        PortSettings settings = activation.settings();
        boolean neverMoves = settings.backoutThreshold() == 0;
        if (neverMoves && source.isKnown() && settings.maximumRetries() <= HIGHEST_COUNT_ON_ZOS) {
            return;
        }
        FutureTask<Void> check = new FutureTask<>(() -> {
            try {
                source.side(connections).call(manager -> ask(manager, activation, neverMoves));
            } catch (MQException | RuntimeException e) { // here, as it may come after the time limit
                notChecked(neverMoves, MqFailure.of(e).text());
            }
        }, null);
        OwnThreads.start("check", port, check);
        try {
            if (!activation.time().completes(check, patience(settings))) {
                MoverMessage.CHECK_IS_SLOW.log(port, source.baseName());
            }
        } catch (ExecutionException e) {
            notChecked(neverMoves, MqFailure.of(e.getCause()).text());
        }
    }

    /** Returns how long a start waits for a shared connection. */
    static Duration patience(PortSettings settings) {
        return Duration.ofMillis(Math.min(PATIENCE.toMillis(), settings.connectTimeout().toMillis() / 2));
    }

    private Void ask(MQQueueManager manager, Activation activation, boolean neverMoves) throws MQException {
        PortSettings settings = activation.settings();
        if (!source.isKnown()) {
            source.ask(manager);
        }
        checkLimit(manager, "maximumRetries", settings.maximumRetries());
        if (!neverMoves) {
            Optional<RequeueRule> queue = source.visibleRule(manager);
            if (queue.isPresent()) {
                activation.learn(source.threshold(queue.get()));
                if (!activation.isRestart()) {
                    check(manager, activation.mode(), RequeueRule.of(settings, queue.get()));
                }
            } else if (!activation.isTrial()) {
                warnings.add(MoverMessage.TARGET_HIDDEN.log(port, source.baseName(), source.name(),
                        grant(Resource.INPUT, source.baseName(), Set.of(Authority.INQ))));
            }
        }
        warnings.forEach(activation::warned);
        return null;
    }

    private void notChecked(boolean neverMoves, String why) {
        if (neverMoves) {
            AdapterMessage.QUEUE_IN_DOUBT.debug(port, source.baseName(), why);
        } else {
            AdapterMessage.PLACES_NOT_CHECKED.log(port, source.baseName(), why);
        }
    }

    private void check(MQQueueManager manager, PortMode mode, RequeueRule rule) throws MQException {
        if (mode.isTimed()) {
            check(manager, mode.settings(), rule, "for retryFor");
        } else if (rule.threshold() > 0) {
            check(manager, mode.settings(), rule, rule.threshold() + " times");
        }
    }

    /** @param limit how long or often a message fails before it is moved */
    private void check(MQQueueManager manager, PortSettings settings, RequeueRule rule, String limit)
            throws MQException {
        checkLimit(manager, settings.backoutThreshold() < 0 ? "BOTHRESH" : "backoutThreshold", rule.threshold());
        String deadLetterQueue = QueueInquiry.deadLetterQueue(manager);
        if (rule.backoutQueue().isEmpty() && deadLetterQueue.isEmpty()) {
            warnings.add(AdapterMessage.NO_PLACE.logged(port, limit, source.baseName()));
        }
        int longest = longest(manager);
        check(manager, Resource.BACKOUT, rule.backoutQueue(), longest);
        check(manager, Resource.DEAD_LETTER, deadLetterQueue, longest);
    }

    void checkLimit(MQQueueManager manager, String setting, int limit) throws MQException {
        if (limit > HIGHEST_COUNT_ON_ZOS) {
            int[] platform = new int[1];
            manager.inquire(new int[] {CMQC.MQIA_PLATFORM}, platform, new byte[0]);
            if (platform[0] == CMQC.MQPL_ZOS) {
                warnings.add(MoverMessage.LIMIT_UNREACHABLE.log(port, setting, limit));
            }
        }
    }

    private int longest(MQQueueManager manager) throws MQException {
        MQQueue opened = manager.accessQueue(source.baseName(), INQUIRE);
        try {
            return opened.getMaximumMessageLength();
        } catch (MQException alias) {
            return 0;
        } finally {
            opened.close();
        }
    }

    private void check(MQQueueManager manager, Resource resource, String name, int longest) throws MQException {
        String kind = resource.label();
        if (name.isEmpty()) {
            return;
        }
        try {
            manager.accessQueue(name, OUTPUT).close();
        } catch (MQException e) {
            warn(kind, name, MqFailure.of(e).text(), remedy(manager, e.getReason(), resource, name));
            return;
        }
        int[] numbers = new int[SELECTORS.length];
        try {
            MQQueue opened = manager.accessQueue(name, INQUIRE);
            try {
                opened.inquire(SELECTORS, numbers, new byte[0]);
            } finally {
                opened.close();
            }
        } catch (MQException notLocalOrNotAllowed) {
            AdapterMessage.PLACES_NOT_CHECKED.debug(port, name, MqFailure.of(notLocalOrNotAllowed).text());
            return;
        }
        if (numbers[0] == CMQC.MQQA_PUT_INHIBITED) {
            warn(kind, name, "puts are inhibited", "ALTER QLOCAL('" + name + "') PUT(ENABLED)");
        }
        if (numbers[1] >= numbers[2]) {
            warn(kind, name, "it is full, with " + Counted.messages(numbers[1]),
                    "empty it, or ALTER QLOCAL('" + name + "') MAXDEPTH(" + 2L * Math.max(1, numbers[2]) + ")");
        }
        if (numbers[3] < longest) {
            warn(kind, name, "messages of more than " + numbers[3] + " bytes do not fit, and "
                    + source.baseName() + " takes " + longest, "ALTER QLOCAL('" + name + "') MAXMSGL(" + longest + ")");
        }
    }

    private String remedy(MQQueueManager manager, int reason, Resource resource, String name) {
        return switch (reason) {
            case CMQC.MQRC_UNKNOWN_OBJECT_NAME -> "DEFINE QLOCAL('" + name + "')";
            case CMQC.MQRC_NOT_AUTHORIZED -> grant(resource, name,
                    new AuthorityProbe(manager, resource, name).toGrant(needed(resource)));
            default -> "look at the queue";
        };
    }

    /** This check itself inquires. */
    private static Set<Authority> needed(Resource resource) {
        Set<Authority> needed = Feature.needed(List.of(Feature.POISON), resource);
        needed.add(Authority.INQ);
        return needed;
    }

    private String grant(Resource resource, String name, Set<Authority> authorities) {
        return connections.user().isBlank() ? Grantee.user("<user>").grant(resource, name, authorities)
                + " for the user as whom channel " + connections.channel() + " connects"
                : Grantee.user(connections.user()).grant(resource, name, authorities);
    }

    private void warn(String kind, String name, String why, String remedy) {
        warnings.add(AdapterMessage.PLACE_TAKES_NONE.logged(port, kind, name, why, remedy));
    }
}

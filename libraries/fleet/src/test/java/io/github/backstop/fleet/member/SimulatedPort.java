// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.platform.recovery.RefusedPrepares;
import io.github.backstop.port.management.OpenSetting;
import io.github.backstop.port.status.PortStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What a port shows under a fault. Like a real one, it needs time to find the fault, and forgets it at a restart. */
public final class SimulatedPort implements SimulatedPortMXBean {
    public static final String NAME = "orders";
    private static final int POLL_SECONDS = 60;
    private static final int PAUSES_AFTER = 60;
    private static final int SHORT_PAUSE = 50;
    private static final int WAITS_EVERY = 40;
    private static final int FAILING_AFTER = 70;
    private static final int RARELY_FAILING_AFTER = 240;
    private static final List<Fault> DELIVERING = List.of(Fault.NONE, Fault.OUTAGE, Fault.POISON_IN_ORDER,
            Fault.SOME_FAIL, Fault.SOME_FAIL_WITH_LONG_DELAY);

    /** Each has the events that report it. */
    public enum Fault {
        NONE, NONE_AND_IDLE, NO_QUEUE_MANAGER("paused"), WRONG_PASSWORD("paused"), OUTAGE("paused"),
        POISON_IN_ORDER("paused"), HANG("stalled"), SOME_FAIL("failing"), SOME_FAIL_WITH_LONG_DELAY("failing"),
        STOP_AND_BACKLOG("stopped stalled"), STOP_AND_IDLE("stopped"), INITIAL_STOP, STANDBY, STANDBY_AND_BACKLOG,
        /** Each delivery fails, and another server commits its retry. So the queue is empty, and pauses are short. */
        LOST_DIRECTORY("paused"),
        /** The same on a port that keeps the order. Poison whose retries are soon over looks alike. */
        SHORT_WAITS("paused"),
        /** A message fails now and then, and its retry commits on this server. */
        SHORT_WAITS_AND_COMMITS;

        private final String events;

        Fault() {
            this("");
        }

        Fault(String events) {
            this.events = events;
        }

        public List<String> events() {
            return events.isEmpty() ? List.of() : List.of(events.split(" "));
        }
    }

    /** For so many seconds after each start, its first delivery runs. */
    public int firstDelivery;
    /** Whether it has seen that messages expire in its pause. */
    public boolean expiring;
    public boolean nonDurable;
    /** The seconds from one short pause to the next. */
    public int pausesEvery = 300;
    /** The seconds that a poll finds left to the waiting messages; 0 for no limit. */
    public int lifetime;
    /** The class of the exception that pauses it. */
    public String exception = "java.sql.SQLException";
    /** Whether a short wait ends with the move of its message. */
    public boolean poison;
    /** Whether its stops are those of a server that cannot recover. */
    public boolean cannotRecover;
    private final Map<String, String> status = new HashMap<>();
    private Fault fault = Fault.NONE;
    private long faultSince;
    private long now;
    private long startedAt;
    private long committed;
    private long rolledBack;
    private long moved;
    private long active;
    private long retrying;
    private long failing;
    private long polledAt = -POLL_SECONDS;
    private List<Poll> polls = List.of();

    void advance(long second, Fault present, boolean starting) {
        now = second;
        if (starting || status.getOrDefault("state", "STOPPED").equals("STOPPED")) {
            startedAt = now;
        }
        if (poison && "RETRYING".equals(status.get("condition"))) {
            moved++;
        }
        boolean slow = DELIVERING.contains(present) && now < startedAt + firstDelivery;
        faultSince = present != fault || starting || slow ? now : faultSince;
        fault = present;
        active = 0;
        retrying = 0;
        failing = 0;
        status.clear();
        status.put("traits", nonDurable ? "NON_DURABLE" : "");
        if (starting) {
            show("STARTING", "STOPPED", "CONNECTION");
        } else if (slow) {
            show("STARTED", "STARTED", "");
            active = 1;
        } else {
            show("STARTED", "STARTED", "");
            suffer(now - faultSince);
        }
        refreshWatchedQueues(POLL_SECONDS * 1000L, 0);
    }

    private void suffer(long seconds) {
        switch (fault) {
            case NONE -> committed++;
            case NONE_AND_IDLE -> { }
            case HANG -> active = 1;
            case NO_QUEUE_MANAGER -> disconnect("start the queue manager");
            case WRONG_PASSWORD -> disconnect("correct the password");
            case OUTAGE -> failAll(seconds >= PAUSES_AFTER);
            case POISON_IN_ORDER -> show("RETRYING", "RECOVERING", "FAILED_MESSAGE");
            case SOME_FAIL -> failSome(seconds >= FAILING_AFTER);
            case SOME_FAIL_WITH_LONG_DELAY -> failSome(seconds >= RARELY_FAILING_AFTER);
            case STOP_AND_BACKLOG, STOP_AND_IDLE -> stop("OPERATOR");
            case INITIAL_STOP -> stop("INITIAL_STATE");
            case STANDBY, STANDBY_AND_BACKLOG -> show("STANDBY", "STARTED", "EXCLUSIVE_QUEUE");
            case LOST_DIRECTORY -> failAlone(seconds);
            case SHORT_WAITS, SHORT_WAITS_AND_COMMITS -> waitBriefly(seconds);
        }
    }

    private void disconnect(String remedy) {
        show("RECOVERING", "RECOVERING", "CONNECTION");
        status.putAll(Map.of("fault", "cannot connect", "remedy", remedy));
    }

    private void failAll(boolean noticed) {
        retrying = 2;
        if (noticed) {
            show("PAUSED", "RECOVERING", "OUTAGE");
            status.put("traits", expiring ? "OUTAGE_CAUSE,EXPIRING" : "OUTAGE_CAUSE");
            status.putAll(Map.of("exception", exception, "cause", exception + ": a secret"));
        }
    }

    private void failAlone(long seconds) {
        rolledBack++;
        if (seconds % pausesEvery < SHORT_PAUSE) {
            show("PAUSED", "RECOVERING", "OUTAGE");
        }
    }

    private void waitBriefly(long seconds) {
        if (seconds % WAITS_EVERY == 0) {
            rolledBack++;
            show("RETRYING", "RECOVERING", "FAILED_MESSAGE");
        } else if (fault == Fault.SHORT_WAITS_AND_COMMITS) {
            committed++;
        }
    }

    private void failSome(boolean noticed) {
        committed++;
        retrying = 2;
        if (noticed) {
            failing = 2;
            show("FAILING", "STARTED", "");
        }
    }

    private void stop(String by) {
        show("STOPPED", "STOPPED", "START");
        status.put("stoppedBy", by);
        if (cannotRecover) {
            status.putAll(Map.of("stoppedBy", "CONFIGURATION", PortStatus.PLAIN_REASON,
                    RefusedPrepares.CANNOT_RECOVER));
        }
    }

    private void show(String condition, String state, String waitsFor) {
        status.putAll(Map.of("condition", condition, "state", state, "waitsFor", waitsFor));
    }

    @Override
    public void refreshWatchedQueues(long maxAgeMillis, long waitMillis) {
        if ((now - polledAt) * 1000 >= maxAgeMillis) {
            polledAt = now;
            String time = Instant.ofEpochSecond(now).toString();
            String expiry = lifetime == 0 ? "" : Instant.ofEpochSecond(now + lifetime).toString();
            polls = switch (fault) {
                case NO_QUEUE_MANAGER, WRONG_PASSWORD -> List.of();
                case NONE_AND_IDLE, STOP_AND_IDLE, INITIAL_STOP, STANDBY, LOST_DIRECTORY, SHORT_WAITS ->
                        List.of(new Poll("INPUT", "ORDERS", 0, time, ""));
                default -> List.of(new Poll("INPUT", "ORDERS", 2, time, expiry));
            };
        }
    }

    @Override
    public String getName() {
        return NAME;
    }

    @Override
    public String getDestination() {
        return "ORDERS";
    }

    @Override
    public Map<String, String> getStatus() {
        return status;
    }

    @Override
    public long getCommitted() {
        return committed;
    }

    @Override
    public long getRolledBack() {
        return rolledBack;
    }

    @Override
    public long getMoved() {
        return moved;
    }

    @Override
    public long getActiveSessions() {
        return active;
    }

    @Override
    public long getFailingCount() {
        return failing;
    }

    @Override
    public Map<String, Long> getWaitingCauses() {
        return Map.of("shop.NoStock", retrying);
    }

    @Override
    public List<Poll> getWatchedQueues() {
        return polls;
    }

    @Override
    public List<OpenSetting> getSettingsInForce() {
        return List.of();
    }
}

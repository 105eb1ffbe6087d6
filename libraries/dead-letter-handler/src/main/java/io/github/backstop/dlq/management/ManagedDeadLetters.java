// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.management;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.authority.Authority;
import io.github.backstop.connector.authority.Feature;
import io.github.backstop.connector.authority.Resource;
import io.github.backstop.connector.move.OperatorQueue;
import io.github.backstop.dlq.ClientConstants;
import io.github.backstop.dlq.DeadLetterHandler;
import io.github.backstop.dlq.DeadLetterQueue;
import io.github.backstop.dlq.HandlerResult;
import io.github.backstop.dlq.Letter;
import io.github.backstop.dlq.QueueWork;
import io.github.backstop.dlq.Reasons;
import io.github.backstop.dlq.Redrive;
import io.github.backstop.dlq.RedriveOrder;
import io.github.backstop.dlq.RedriveProgress;
import io.github.backstop.dlq.RulesFile;
import io.github.backstop.dlq.Standing;
import io.github.backstop.dlq.rules.InvalidRulesException;
import io.github.backstop.dlq.rules.Pattern;
import io.github.backstop.dlq.rules.RulesTable;
import io.github.backstop.port.management.RedriveMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One dead-letter queue, on a connection that is made for each piece of work. Thread-safe. */
public final class ManagedDeadLetters implements DeadLetterQueueMXBean {
    private static final int MOST = 1000;
    private static final String REDRIVEN_FROM = "redriven from ";

    private final String port;
    private final Connecting connections;
    private final Executor work;
    private final Audit audit;
    private final ScheduledRules scheduled;
    private final ConsoleRedrives jobs;
    private Redrive redrive;
    private long redriveBegan;
    private DeadLetterHandler handler;
    private boolean closed;
    private final Lock handling = new ReentrantLock();
    private String lastRules = "";
    /** By QMID, or by an empty string without a group. */
    private final Map<String, Standing> standings = new HashMap<>();
    private volatile Supplier<List<? extends GroupMember>> group; // null unless the port reads all members

    /**
     * @param port     for logs
     * @param work     what takes its time is done there
     * @param schedule in force
     */
    public ManagedDeadLetters(String port, Connecting connections, Executor work, Supplier<RulesSchedule> schedule) {
        this(port, connections, work, schedule, Audit.NONE);
    }

    public ManagedDeadLetters(String port, Connecting connections, Executor work, Supplier<RulesSchedule> schedule,
                              Audit audit) {
        this.audit = audit;
        scheduled = new ScheduledRules(port, schedule, this::handle);
        jobs = new ConsoleRedrives(port);
        this.port = port;
        this.connections = connections;
        this.work = work;
    }

    @Override
    public OpenDeadLetter[] browse(String filter, int most) {
        Pattern pattern = RedriveOrder.of(filter, "", 0, 0, true).filter();
        return list(letter -> letter.header().isPresent() && pattern.matches(letter.facts()), most);
    }

    @Override
    public OpenDeadLetter[] browseAll(int most) {
        return list(any -> true, most);
    }

    private OpenDeadLetter[] list(Predicate<Letter> wanted, int most) {
        if (most < 1 || most > MOST) {
            throw new IllegalArgumentException("a limit of " + most + " messages: 1 to " + MOST + " is allowed");
        }
        return on((manager, queue) -> OperatorQueue.list(manager, queue, seen -> wanted.test(Letter.of(seen)), most))
                .stream().map(listed -> LetterListing.describe(Letter.of(listed.message()), listed.id()))
                .toArray(OpenDeadLetter[]::new);
    }

    @Override
    public String show(String messageId, int body) {
        if (messageId == null || messageId.isBlank()) {
            throw new IllegalArgumentException("a message id is required");
        }
        return on((manager, queue) -> OperatorsWork.shown(manager, QueueWork.of("browse", queue, "", messageId, 1,
                body)));
    }

    @Override
    public String redrive(String filter, String messageId, int most, double perSecond, boolean dryRun,
            String operator) {
        RedriveOrder order = RedriveOrder.of(filter, messageId, most, perSecond, dryRun);
        if (order.messageId().isEmpty()) {
            Limits.requireCount(most);
            Limits.requireRate(perSecond);
        }
        String what = (order.messageId().isPresent() ? messageId : filter == null || filter.isBlank() ? "all" : filter)
                + (dryRun ? ", dry run" : "");
        if (dryRun || order.messageId().isPresent()) {
            return on((manager, queue) -> {
                try (AuditBatch ids = redriven(queue, operator)) {
                    return run(new Redrive(manager, queue, order, ids::addIfDone), queue, what, order, operator);
                }
            });
        }
        on((manager, queue) -> queue); // a refusal is an answer to who asks
        begin(order, what, operator);
        return "begun: dead letters are being sent back";
    }

    @Override
    public void noteRedriven(String queue, List<String> messageIds, String operator) {
        audit.note(operator, REDRIVEN_FROM + queue, messageIds);
    }

    private AuditBatch redriven(String queue, String operator) {
        return new AuditBatch(audit, operator, REDRIVEN_FROM + queue, true);
    }

    private String run(Redrive one, String queue, String what, RedriveOrder order, String operator)
            throws MQException {
        RedriveMessage.BEGINS.log(port, operator, queue, what);
        RedriveProgress end = one.run();
        if (order.messageId().isPresent() && end.matched() == 0) {
            throw new IllegalStateException("the message is not on queue " + queue
                    + ", or another consumer has it locked");
        }
        RedriveMessage.ENDS.log(port, queue, end.text(order.dryRun()));
        if (order.messageId().isPresent() && end.refused() > 0) {
            throw new IllegalStateException("it stays: " + end.lastRefusal());
        }
        return end.text(order.dryRun());
    }

    private void begin(RedriveOrder order, String what, String operator) {
        MQQueueManager manager;
        Redrive begun;
        AuditBatch ids;
        String queue;
        boolean jobRuns = jobs.last().filter(OpenRedrive::running).isPresent(); // slow, so outside the lock
        synchronized (this) {
            if (closed || ownRedrive().running() || jobRuns || jobs.runsHere()) {
                throw new IllegalStateException(closed ? "the port is closing" : RedriveMessage.UNDER_WAY);
            }
            try {
                manager = connections.connect();
                queue = name(manager);
            } catch (MQException e) {
                throw refused(e);
            }
            ids = redriven(queue, operator);
            begun = new Redrive(manager, queue, order, ids::addIfDone);
            redrive = begun;
            redriveBegan = System.currentTimeMillis();
        }
        try {
            work.execute(() -> {
                try (ids) {
                    finish(begun, manager, queue, what, operator);
                }
            });
        } catch (RejectedExecutionException e) {
            begun.failed();
            disconnect(manager);
            throw new IllegalStateException("the server has no thread for it", e);
        }
    }

    private void finish(Redrive begun, MQQueueManager manager, String queue, String what, String operator) {
        RedriveMessage.BEGINS.log(port, operator, queue, what);
        try {
            RedriveMessage.ENDS.log(port, queue, begun.run().text(false));
        } catch (MQException e) {
            RedriveMessage.FAILED.log(port, queue, Reasons.explain(e), begun.progress().text(false));
        } finally {
            disconnect(manager);
        }
    }

    @Override
    public OpenRedrive getRedrive() {
        OpenRedrive own = ownRedrive();
        return own.running() ? own
                : jobs.last().filter(job -> job.running() || job.getBegan() >= own.getBegan()).orElse(own);
    }

    private synchronized OpenRedrive ownRedrive() {
        return redrive == null ? OpenRedrive.none() : OpenRedrive.of(redrive.progress(), redriveBegan);
    }

    @Override
    public String cancelRedrive(String operator) {
        if (!cancelOwnRedrive() && !jobs.cancel(operator)) {
            throw new IllegalStateException("no redrive is under way");
        }
        RedriveMessage.CANCELLED.log(port, operator);
        return "it ends after the current message";
    }

    private synchronized boolean cancelOwnRedrive() {
        boolean running = ownRedrive().running();
        if (running) {
            redrive.cancel();
        }
        return running;
    }

    @Override
    public String workOn(String verb, String queue, String target, String messageId, int most, int body, String input,
            String operator) {
        QueueWork wanted = QueueWork.of(verb, queue, target, messageId, most, body);
        if (wanted.messageId().isEmpty()) {
            Limits.requireCount(most);
        }
        OperatorsWork asked = new OperatorsWork(port, wanted, input, operator, audit);
        return connected(connections, asked::on);
    }

    /** For Backstop's own use: from now on rules are applied on each member that answers. */
    public void applyRulesOn(Supplier<List<? extends GroupMember>> members) {
        group = members;
    }

    /** One at a time: tries are counted from call to call. */
    @Override
    public String handle(String rules, String operator) {
        RulesTable table;
        try {
            table = RulesTable.parse(RulesFile.read(new ByteArrayInputStream(rules.getBytes(StandardCharsets.UTF_8)),
                    "the table"), ClientConstants.NAMES);
        } catch (InvalidRulesException | IOException refused) {
            throw new IllegalArgumentException("rules: " + refused.getMessage());
        }
        if (!handling.tryLock()) {
            throw new IllegalStateException("the rules are already being applied");
        }
        try {
            return group != null ? passOnMembers(table, rules, operator)
                    : on((manager, queue) -> pass(manager, table, standing(rules, ""), queue, operator, ""));
        } finally {
            handling.unlock();
        }
    }

    /** A member that fails keeps no other from its turn. */
    private String passOnMembers(RulesTable table, String rules, String operator) {
        String named = table.control().inputManager();
        List<String> results = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (GroupMember member : group.get()) {
            String where = "on " + member.name() + ", ";
            try {
                if (named.isBlank() || named.equals(member.name())) {
                    results.add(on(member::connect, (manager, queue) ->
                            pass(manager, table, standing(rules, member.queueManagerId()), queue, operator, where)));
                }
            } catch (IllegalStateException e) {
                failures.add(where + e.getMessage());
            }
        }
        if (!failures.isEmpty()) {
            throw new IllegalStateException(String.join("; ", failures.stream().sorted().toList()));
        } else if (results.isEmpty()) {
            throw new IllegalArgumentException("rules: INPUTQM(" + named + ") is no member that answers");
        }
        return String.join("; ", results);
    }

    private String pass(MQQueueManager manager, RulesTable table, Standing standing, String queue, String operator,
            String where) throws MQException {
        String named = table.control().inputManager();
        if (!named.isBlank() && !named.equals(manager.getAttributeString(CMQC.MQCA_Q_MGR_NAME,
                CMQC.MQ_Q_MGR_NAME_LENGTH).strip())) {
            throw new IllegalArgumentException("rules: INPUTQM(" + named + ") is not the port's queue manager");
        }
        DeadLetterHandler one = new DeadLetterHandler(manager, table.control().inputQueue().isEmpty() ? queue
                : table.control().inputQueue(), table, standing, OperatorMessage::log);
        begun(one);
        HandlerResult result;
        try (RulesAudit moves = new RulesAudit(audit, operator)) {
            one.tellDepartures(moves::add);
            result = one.pass();
        }
        String text = where + result.taken() + " messages were taken away, " + result.refused() + " tries were refused"
                + (result.cancelled() ? "; it was cancelled" : "");
        if (result.taken() + result.refused() > 0) {
            OperatorMessage.RULES_APPLIED.log(port, operator, text);
        }
        if (result.taken() > 0) {
            audit.record(operator, "applied dead-letter rules: " + text, List.of());
        }
        return text;
    }

    @Override
    public boolean isScheduleDue() {
        return scheduled.isDue();
    }

    @Override
    public String handleScheduled(String operator) {
        return scheduled.run(operator);
    }

    /** Another table begins anew. */
    private synchronized Standing standing(String rules, String queueManagerId) {
        if (!rules.equals(lastRules)) {
            lastRules = rules;
            standings.clear();
        }
        return standings.computeIfAbsent(queueManagerId, first -> new Standing());
    }

    private synchronized void begun(DeadLetterHandler one) {
        if (closed) {
            one.cancel();
        }
        handler = one;
    }

    /** The port goes: whatever is under way ends after its message. */
    synchronized void close() {
        closed = true;
        if (redrive != null) {
            redrive.cancel();
        }
        if (handler != null) {
            handler.cancel();
        }
    }

    private interface Call<T> {
        T on(MQQueueManager manager, String queue) throws MQException;
    }

    private interface Working<T> {
        T on(MQQueueManager manager) throws MQException;
    }

    private <T> T on(Call<T> call) {
        return on(connections, call);
    }

    private static <T> T on(Connecting connections, Call<T> call) {
        return connected(connections, manager -> {
            String queue = name(manager);
            try {
                return call.on(manager, queue);
            } catch (MQException e) {
                if (e.getReason() != CMQC.MQRC_NOT_AUTHORIZED) {
                    throw e;
                }
                throw new IllegalStateException(refused(e).getMessage() + "; the port's user needs "
                        + Feature.MONITORING.describe(Resource.DEAD_LETTER, queue) + " to read it, and "
                        + Authority.list(Feature.ACTIONS.on(Resource.DEAD_LETTER)) + " to redrive or apply rules");
            }
        });
    }

    private static <T> T connected(Connecting connections, Working<T> call) {
        try {
            MQQueueManager manager = connections.connect();
            try {
                return call.on(manager);
            } finally {
                disconnect(manager);
            }
        } catch (MQException e) {
            throw refused(e);
        } catch (IllegalStateException e) {
            throw new IllegalStateException(e.getMessage()); // a JMX client does not have our subclasses
        }
    }

    private static String name(MQQueueManager manager) throws MQException {
        String queue = DeadLetterQueue.nameAt(manager);
        if (queue.isEmpty()) {
            throw new IllegalStateException("the queue manager has no dead-letter queue (DEADQ)");
        }
        return queue;
    }

    private static IllegalStateException refused(MQException e) {
        return new IllegalStateException("completion code " + e.getCompCode() + ", " + Reasons.plain(e));
    }

    private static void disconnect(MQQueueManager manager) {
        try {
            manager.disconnect();
        } catch (MQException e) {
            // it is gone
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends the inputs, remembers them, and checks what became of each. */
final class ChaosLedger {
    private static final int BATCH = 10;
    private static final int BACKLOG = 30;
    private static final int TOKENS = 5;
    private static final int TOKEN_EVERY = 7;
    private static final int DUPLICATE_AT = 4;
    private static final String DUPLICATE = "-duplicate";

    private final List<String> inputs;
    private final ChaosQueueManager queueManager;
    private final ChaosDatabase database;
    private final Random random;
    private final Map<String, List<String>> sent = new TreeMap<>();
    private int tokens;

    ChaosLedger(List<String> inputs, ChaosQueueManager queueManager, ChaosDatabase database, long seed)
            throws SQLException {
        this.inputs = inputs;
        this.queueManager = queueManager;
        this.database = database;
        random = new Random(seed);
        inputs.forEach(queue -> sent.put(queue, new ArrayList<>()));
        if (database.isPostgres()) {
            database.execute("create table seen (id text primary key); insert into seen values ('booked')");
        }
    }

    /** Adds a batch to each queue that is running low. The texts name the latest fault, to help trace a failure. */
    void feed(int fault) throws IOException, MQException {
        feed(fault, "");
    }

    /** @param need a part of each text that tells the bean what else to do */
    void feed(int fault, String need) throws IOException, MQException {
        feed(fault, need, BACKLOG);
    }

    private void feed(int fault, String need, int backlog) throws IOException, MQException {
        for (; tokens < TOKENS; tokens++) {
            queueManager.put("TOKENS", "new", new byte[CMQC.MQ_MSG_ID_LENGTH]);
        }
        for (String queue : inputs) {
            if (queueManager.depth(queue) < backlog) {
                for (int i = 0; i < BATCH; i++) {
                    // only PostgreSQL aborts the transaction; the others would make duplicates wait for one lock
                    boolean duplicate = i == DUPLICATE_AT && database.isPostgres();
                    put(queue, fault, duplicate ? need + DUPLICATE : need);
                }
            }
        }
        queueManager.commit();
    }

    /** Adds a batch to every queue, also to one that is full of messages that wait for a retry. */
    void feedAll(int fault) throws IOException, MQException {
        feed(fault, "", Integer.MAX_VALUE);
    }

    /** Sends one input, and returns its text. */
    String send(String queue, int fault, String need) throws IOException, MQException {
        String text = put(queue, fault, need);
        queueManager.commit();
        return text;
    }

    private String put(String queue, int fault, String need) throws IOException, MQException {
        List<String> texts = sent.get(queue);
        boolean poison = isPoison(queue);
        String text = queue + "-" + texts.size() + "-fault" + fault + need
                + (texts.size() % TOKEN_EVERY == 1 ? "-token" : "") + (poison ? "-poison" : "");
        byte[] id = new byte[CMQC.MQ_MSG_ID_LENGTH]; // zeros ask for a unique one
        if (random.nextInt(poison ? 2 : 5) == 0) {
            Arrays.fill(id, (byte) 7);
        }
        queueManager.put(queue, text, id);
        texts.add(text);
        return text;
    }

    /** Whether the queue's next input is. The queues take turns, so that a rollback is never far away. */
    private boolean isPoison(String queue) {
        return sent.get(queue).size() % 100 == 15 + 33 * inputs.indexOf(queue);
    }

    /** Returns a condition that holds when each port has booked an input that was sent after this call. */
    Callable<Boolean> everyPortBooksAgain() {
        Map<String, List<String>> probes = new TreeMap<>();
        return () -> {
            boolean all = true;
            for (String queue : inputs) {
                all &= probe(queue, probes.computeIfAbsent(queue, key -> new ArrayList<>()));
            }
            return all;
        };
    }

    private boolean probe(String queue, List<String> probes) throws IOException, MQException, SQLException {
        for (String probe : probes) {
            if (database.hasRow(probe)) {
                return true;
            }
        }
        if (probes.isEmpty() || !hasGoodInput(queue)) { // the last may be in doubt, or poison
            probes.add(sendPlain(queue, isPoison(queue) ? "-poison" : ""));
        }
        return false;
    }

    /** Whether one waits on the queue, outside any transaction. */
    boolean hasGoodInput(String queue) throws IOException, MQException {
        return queueManager.texts(queue).stream().anyMatch(text -> !text.endsWith("poison"));
    }

    /** Sends a good input to each queue that holds only poison, and returns whether there was such a queue. */
    boolean sendPastPoison() throws IOException, MQException {
        boolean found = false;
        for (String queue : inputs) {
            List<String> waiting = queueManager.texts(queue);
            if (!waiting.isEmpty() && waiting.stream().allMatch(text -> text.endsWith("poison"))) {
                sendPlain(queue, "");
                found = true;
            }
        }
        return found;
    }

    private String sendPlain(String queue, String suffix) throws IOException, MQException {
        String text = queue + "-" + sent.get(queue).size() + suffix;
        queueManager.put(queue, text, new byte[CMQC.MQ_MSG_ID_LENGTH]);
        queueManager.commit();
        sent.get(queue).add(text);
        return text;
    }

    /** Lists what is still waiting or in doubt. */
    List<String> unfinished() throws Exception {
        List<String> found = new ArrayList<>();
        for (String queue : inputs) {
            int depth = queueManager.depth(queue);
            if (depth > 0) {
                found.add(depth + " messages left on " + queue);
            }
        }
        queueManager.inDoubt().forEach(xid -> found.add("in doubt at the queue manager: " + xid));
        database.inDoubt().forEach(xid -> found.add("in doubt at the database: " + xid));
        return found;
    }

    /** Asserts that the ledger balances, and returns its totals. */
    String check() throws Exception {
        Map<String, Long> rows = counts(database.rows());
        Map<String, Long> replies = counts(queueManager.texts("REPLIES"));
        Map<String, Long> moved = counts(queueManager.texts("BACKOUT"));
        Set<String> all = new LinkedHashSet<>();
        sent.values().forEach(all::addAll);
        List<String> wrong = unfinished();
        for (String input : all) {
            List<Long> found = Stream.of(rows, replies, moved).map(place -> place.getOrDefault(input, 0L)).toList();
            if (!found.equals(expectedCounts(input))) {
                wrong.add(input + ": %d rows, %d replies, %d on the backout queue".formatted(found.toArray()));
            }
        }
        Stream.of(rows, replies, moved).flatMap(place -> place.keySet().stream())
                .filter(text -> !all.contains(text)).forEach(text -> wrong.add("never sent: " + text));
        List<String> passed = queueManager.texts("TOKENS");
        if (passed.size() != tokens || (tokens > 0 && !passed.contains("used"))) {
            wrong.add(tokens + " tokens have become " + passed);
        }
        long poison = all.stream().filter(input -> input.endsWith("poison")).count();
        long duplicates = all.stream().filter(input -> input.contains(DUPLICATE)).count();
        String totals = "%d inputs (%d poison, %d duplicates), %d booked, %d on the backout queue"
                .formatted(all.size(), poison, duplicates, rows.size(), moved.size());
        assertThat(wrong).withFailMessage("%s:%n%s", totals, String.join("\n", wrong)).isEmpty();
        return totals;
    }

    /** Of rows, replies and messages on the backout queue. */
    private static List<Long> expectedCounts(String input) {
        if (input.endsWith("poison")) {
            return List.of(0L, 0L, 1L);
        }
        return List.of(input.contains(DUPLICATE) ? 0L : 1L, 1L, 0L);
    }

    private static Map<String, Long> counts(List<String> texts) {
        return texts.stream().collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }
}

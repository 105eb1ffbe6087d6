// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.sequences.Ending;
import io.github.backstop.servers.sequences.Scope;
import io.github.backstop.servers.sequences.Sequence;
import io.github.backstop.servers.sequences.Step;
import io.github.backstop.servers.sequences.Work;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes a port's sequences from a seed, so that each server gets the same. */
final class SequenceGenerator {

    /** A session goes into a new transaction and back, and either of the two rolls back. */
    private static final List<String> THERE_AND_BACK = List.of(
            "once 0:BEAN:@:RETURN 1:EJB_NEW:@:ROLLBACK_ONLY 2:BEAN:@+ROW:RETURN",
            "once 0:BEAN:@:RETURN 1:EJB_NEW:@:RETURN 2:BEAN:@+ROW:UNCHECKED");
    /** The server discards the bean with its open session. */
    private static final String DISCARD = "once 0:BEAN:FIELD:UNCHECKED";
    /** The same, after a nested bean has taken the connection for that session. */
    private static final String DISCARD_LENDER = "once 0:EJB_REQUIRED:FIELD:RETURN 1:BEAN:ROW:UNCHECKED";
    /** The same, after another session has browsed on that connection and closed. */
    private static final String DISCARD_AFTER_BROWSE =
            "once 0:EJB_REQUIRED:FIELD:RETURN 1:BEAN:READER+BROWSER:UNCHECKED";
    /** The server discards a nested bean, on whose connection its caller's session has browsed. */
    private static final String DISCARD_NESTED_AFTER_BROWSE =
            "once 0:EJB_REQUIRED:EJB_READER:RETURN 1:BEAN:BROWSER:RETURN 2:EJB_NEW:ROW:UNCHECKED:caught";
    /** The bean's session may still be in another batch, which ends while the nested bean runs. */
    private static final String AFTER_NESTED_BEAN = "once 0:EJB_NEW:ROW:RETURN 1:BEAN:FIELD+FRESH:RETURN";
    private static final String HEALTHY = "once 0:BEAN:FIELD+STATIC_SESSION+FRESH:RETURN";
    /** The other kinds disturb the deliveries beside them. */
    private static final Work[] RANDOM_WORK = EnumSet.range(Work.ROW, Work.CACHED).toArray(Work[]::new);

    private final SequencePort port;
    private final Random random;
    private final List<Sequence> sequences = new ArrayList<>();

    private SequenceGenerator(SequencePort port, long seed) {
        this.port = port;
        random = new Random(seed + port.name().hashCode());
    }

    /** Returns the sequences that every run has, and then {@code count} random ones. */
    static List<Sequence> generate(SequencePort port, long seed, int count, int poolSize) {
        SequenceGenerator generator = new SequenceGenerator(port, seed);
        generator.addSharedSessions();
        if (port != SequencePort.SHARED_SESSIONS) {
            generator.addFixed(poolSize);
        }
        for (int i = 0; i < count; i++) {
            generator.addRandom();
        }
        return generator.sequences;
    }

    /** Healthy messages that use each kind of kept session, with ids that contain the given name. */
    static List<Sequence> keptSessions(SequencePort port, String name) {
        Scope scope = port == SequencePort.OWN_TRANSACTIONS ? Scope.OWN : Scope.BEAN;
        return IntStream.range(0, 12).mapToObj(number -> Sequence.parse(port + "-" + name + number + " once 0:" + scope
                + ":FIELD+ROW+STATIC_SESSION+SINGLETON+READER:RETURN 1:EJB_REQUIRED:EJB_FIELD:RETURN")).toList();
    }

    /** Holds all connections of the port's pool at the same time, so it waits in vain if one has leaked. */
    static Sequence wholePool(SequencePort port, int poolSize) {
        return Sequence.parse(port + "-pool once 0:EJB_NONE:AFTER_CLOSING_ALL" + "+HELD".repeat(poolSize) + ":RETURN");
    }

    /** Sessions that are used or closed outside the call that has opened them. */
    private void addSharedSessions() {
        add("once 0:EJB_REQUIRED:ROW+TEMPLATE:RETURN");
        if (port == SequencePort.OWN_TRANSACTIONS) {
            for (int i = 0; i < 20; i++) {
                add("once 0:BEAN:CACHED:RETURN 1:OWN:CACHED+ROW:RETURN");
            }
        }
        if (port != SequencePort.SHARED_SESSIONS && port != SequencePort.WITHOUT_XA) {
            return;
        }
        for (Work work : List.of(Work.SCOPED, Work.RECONNECTED, Work.STATIC_SESSION, Work.SINGLETON)) {
            for (int i = 1; i <= 30; i++) {
                Ending failure = i % 3 == 0 ? Ending.UNCHECKED : Ending.ROLLBACK_ONLY;
                add("once 0:BEAN:" + work + "+ROW:" + (i % 5 == 0 ? failure : Ending.RETURN));
            }
        }
    }

    private void addFixed(int poolSize) {
        add("always 0:INTERCEPTOR:ROW+FIELD:CHECKED");
        add("once 0:BEAN:AFTER_REMOVAL:RETURN");
        for (Ending ending : EnumSet.range(Ending.UNCHECKED, Ending.APPLICATION_ROLLBACK)) {
            for (Scope thrower : List.of(Scope.BEAN, Scope.INTERCEPTOR, Scope.EJB_REQUIRED)) {
                add("once 0:" + thrower + ":ROW+FRESH:" + ending);
            }
            add(HEALTHY);
        }
        for (int i = 0; i < 4; i++) {
            add("once 0:EJB_NEW:FRESH:ROLLBACK_ONLY 1:BEAN:METHOD_SESSION+INJECTED:RETURN");
        }
        for (Work work : List.of(Work.METHOD_SESSION, Work.METHOD_CONTEXT, Work.FIELD)) {
            THERE_AND_BACK.forEach(steps -> add(steps.replace("@", work.name())));
        }
        if (port == SequencePort.ONE_SESSION) {
            for (int i = 0; i <= poolSize; i++) {
                add("once 0:EJB_NONE:EJB_FIELD:RETURN 1:EJB_NEW:ROW:UNCHECKED:caught");
            }
            for (int i = 0; i <= poolSize; i++) {
                add(DISCARD_LENDER);
            }
            add(HEALTHY); // its end returns the session's connection, so that the nested bean takes the next
            add(DISCARD_NESTED_AFTER_BROWSE);
            add(DISCARD_AFTER_BROWSE);
        }
        if (port == SequencePort.ONE_SESSION || port == SequencePort.NOT_SUPPORTED) {
            for (int i = 0; i <= poolSize; i++) {
                add("once 0:EJB_NEW:UNCLOSED:RETURN 1:EJB_NONE:UNCLOSED:RETURN 2:BEAN:UNCLOSED:RETURN");
            }
        }
        if (port == SequencePort.BATCHES) {
            for (int i = 0; i < 200; i++) {
                add(AFTER_NESTED_BEAN);
            }
        }
        if (port == SequencePort.LOCAL_BATCHES) {
            for (int i = 0; i <= poolSize; i++) {
                add(HEALTHY);
            }
        }
        if (port == SequencePort.OWN_TRANSACTIONS) {
            add("always 0:OWN:ROW+FRESH:LEFT_OPEN");
            add("once 0:OWN:METHOD_SESSION+FIELD:RETURN 1:OWN:METHOD_SESSION+FIELD+FRESH:RETURN");
        }
        if (port == SequencePort.FOUR_SESSIONS) {
            add("always 0:BEAN:FIELD:RETURN 1:EJB_NEW:FIELD:UNCHECKED");
        }
        if (port == SequencePort.FOUR_SESSIONS || port == SequencePort.NOT_SUPPORTED) {
            for (int i = 0; i <= poolSize; i++) {
                add(HEALTHY);
                add(DISCARD);
            }
        }
    }

    private void add(String steps) {
        sequences.add(Sequence.parse(nextId() + " " + steps));
    }

    private String nextId() {
        return port + "-" + sequences.size();
    }

    private void addRandom() {
        List<Step> steps = new ArrayList<>();
        int length = 1 + random.nextInt(4);
        while (steps.size() < length) {
            Step step = step(steps.size());
            steps.add(step);
            // Servers may refuse work in a transaction that is bound to roll back, so none follows.
            if (step.scope() == Scope.INTERCEPTOR || SequenceOutcome.of(BeanServer.WILDFLY, port, steps, 1).fails()) {
                break;
            }
        }
        sequences.add(new Sequence(nextId(), random.nextInt(20) == 0, steps));
    }

    private Step step(int index) {
        Scope scope = any(Scope.values());
        if (scope == Scope.OWN && port != SequencePort.OWN_TRANSACTIONS) {
            scope = Scope.BEAN;
        }
        List<Work> work = Stream.generate(() -> any(RANDOM_WORK)).limit(1L + random.nextInt(3)).toList();
        Ending ending = ending(scope);
        boolean catchable = ending.isException() && scope != Scope.INTERCEPTOR;
        return new Step(index, scope, work, ending, catchable && random.nextBoolean());
    }

    private Ending ending(Scope scope) {
        if (random.nextBoolean()) {
            return Ending.RETURN;
        }
        Ending ending = any(Ending.values());
        if (ending == Ending.LEFT_OPEN && scope != Scope.OWN) {
            return Ending.RETURN;
        }
        if (ending == Ending.ROLLBACK_ONLY && !SequenceOutcome.hasTransaction(port, scope)) {
            return Ending.RETURN;
        }
        return ending;
    }

    private <T> T any(T[] values) {
        return values[random.nextInt(values.length)];
    }
}

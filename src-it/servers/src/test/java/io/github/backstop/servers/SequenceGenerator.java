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
import java.util.stream.Stream;

/** Makes a port's sequences from a seed, so that each server gets the same. */
final class SequenceGenerator {

    /** A session goes into a new transaction and back, and either of the two rolls back. */
    private static final List<String> THERE_AND_BACK = List.of(
            "once 0:BEAN:@:RETURN 1:EJB_NEW:@:ROLLBACK_ONLY 2:BEAN:@+ROW:RETURN",
            "once 0:BEAN:@:RETURN 1:EJB_NEW:@:RETURN 2:BEAN:@+ROW:UNCHECKED");
    /** The server discards the bean with its open session. */
    private static final String DISCARD = "once 0:BEAN:FIELD:UNCHECKED";
    /** The bean's session may still be in another batch, and then Payara enlists it as the nested bean returns. */
    private static final String ENLISTED_ON_RETURN = "once 0:EJB_NEW:ROW:RETURN 1:BEAN:FIELD+FRESH:RETURN";
    private static final String HEALTHY = "once 0:BEAN:FIELD+STATIC_SESSION+FRESH:RETURN";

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
        generator.addFixed(poolSize);
        for (int i = 0; i < count; i++) {
            generator.addRandom();
        }
        return generator.sequences;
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
        }
        if (port == SequencePort.ONE_SESSION || port == SequencePort.NOT_SUPPORTED) {
            for (int i = 0; i <= poolSize; i++) {
                add("once 0:EJB_NEW:UNCLOSED:RETURN 1:EJB_NONE:UNCLOSED:RETURN 2:BEAN:UNCLOSED:RETURN");
            }
        }
        if (port == SequencePort.BATCHES) {
            for (int i = 0; i < 200; i++) {
                add(ENLISTED_ON_RETURN);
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
        List<Work> work = Stream.generate(() -> any(Work.values())).limit(1L + random.nextInt(3)).toList();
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

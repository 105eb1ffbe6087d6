// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** The texts of messages that carry their listener's {@link Step}s. */
final class Sequences {
    /** Each of these has lost or repeated work on a port. */
    static final List<String> KNOWN = List.of(
            "REQUIRED ROW FULL PRODUCER END",
            "ROW FULL",
            "REQUIRES_NEW TEMPLATE END AFTER_ROLLBACK TEMPLATE END FAIL",
            "CATCH REQUIRES_NEW TRANSACTED_TEMPLATE FAIL END END",
            "ROW AFTER_COMMIT FAIL END",
            "ROW FIRST_AFTER_COMMIT FAIL END",
            "ROW AFTER_ROLLBACK SETTLE END FAIL",
            "ROW AFTER_COMMIT UNDO END",
            "KEPT_PRODUCER KEPT_SESSION",
            "CATCH KEPT_PRODUCER END PRODUCER",
            "CATCH KEPT_SESSION END",
            "SETTLE KEPT_PRODUCER FAIL",
            "HANDLER KEPT_PRODUCER SETTLE END FAIL",
            "HANDLER SETTLE END FAIL",
            "UNDO");

    private static final List<Step> SCOPES = Stream.of(Step.values()).filter(Step::isScope).toList();
    private static final List<Step> SENDS = Stream.of(Step.values()).filter(Step::sends).toList();
    private static final List<Step> OTHERS = List.of(Step.ROW, Step.ROW, Step.FAIL, Step.FULL, Step.SETTLE, Step.UNDO);

    private Sequences() { }

    /** Returns the known ones, each scope and each way of replying with each ending, and that many drawn ones. */
    static List<String> all(long seed, int drawn) {
        List<String> all = new ArrayList<>(KNOWN);
        String work = " ROW " + String.join(" ", SENDS.stream().map(Step::name).toList());
        for (Step scope : SCOPES) {
            all.add(scope + work + " END");
            all.add(scope + work + " END FAIL");
            all.add("CATCH " + scope + work + " FAIL END END");
        }
        for (Step send : SENDS) {
            all.add("REQUIRED ROW FULL " + send + " END");
        }
        Random random = new Random(seed);
        Stream.generate(() -> draw(random, 2)).limit(drawn).forEach(all::add);
        return all;
    }

    private static String draw(Random random, int depth) {
        List<String> steps = new ArrayList<>();
        for (int left = depth + 1 + random.nextInt(2); left > 0; left--) {
            List<Step> kind = List.of(SENDS, OTHERS, SCOPES).get(random.nextInt(depth > 0 ? 3 : 2));
            Step step = kind.get(random.nextInt(kind.size()));
            steps.add(step.isScope() ? step + " " + draw(random, depth - 1) + " END" : step.name());
        }
        return String.join(" ", steps);
    }
}

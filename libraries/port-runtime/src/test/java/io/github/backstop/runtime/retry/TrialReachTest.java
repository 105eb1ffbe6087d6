// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.PoisonPolicy;
import io.github.backstop.runtime.retry.RedeliveryTimes.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The attempts of a paused port reach the one good message among poison, although it has been backed out and nothing
 * new arrives. Each test runs with flow and with counted failures.
 */
class TrialReachTest {

    private static final String GOOD = "good";
    private static final String FOREIGN = "outside the port's selector";

    private static final class Queued {
        final String id;
        final String body;
        int backoutCount;

        Queued(String id, String body, int backoutCount) {
            this.id = id;
            this.body = body;
            this.backoutCount = backoutCount;
        }

        Suspect failure() {
            return new Suspect(new MessageKey(id, Fingerprint.of(Map.of("body", body))), Blame.UNKNOWN, "shop.Failure",
                    backoutCount, 1, Examples.NOON);
        }
    }

    private final List<Queued> queue = new ArrayList<>();
    private FailureRecord record = new FailureRecord();

    private void put(String id, String body, int backoutCount) {
        Queued message = new Queued(id, body, backoutCount);
        queue.add(message);
        if (!body.equals(FOREIGN)) {
            record.states().failed(message.failure(), "failed", 0, false);
        }
    }

    private void putPoison(int count) {
        IntStream.range(0, count).forEach(any -> put("m" + queue.size(), "poison " + queue.size(), 1));
    }

    private List<Found> browse(Optional<Found> first, int most) {
        return IntStream.range(first.map(found -> Integer.parseInt(found.token())).orElse(0), queue.size()).limit(most)
                .mapToObj(place -> new Found(String.valueOf(place), queue.get(place).id, queue.get(place).backoutCount))
                .toList();
    }

    private Optional<Queued> get(List<Choice> choices) {
        return choices.stream().flatMap(choice -> queue.stream()
                .filter(message -> !message.body.equals(FOREIGN) && choice.matches(message.id, message.backoutCount)))
                .findFirst();
    }

    private boolean deliversTheGoodMessage(Trial trial) {
        for (Optional<List<Choice>> step = trial.next("Q", this::browse); step.isPresent();
                step = trial.next("Q", this::browse)) {
            Queued message = get(step.get()).orElse(null);
            if (message == null) {
                trial.noMessage();
            } else if (message.body.equals(GOOD)) {
                return true;
            } else {
                message.backoutCount++;
                record.states().failed(message.failure(), "failed", 0, false);
                trial.failed(message.failure());
            }
        }
        return false;
    }

    private boolean isReachedWithin(int attempts, boolean flow) {
        Suspect suspect = queue.stream().filter(message -> message.body.startsWith("poison")).findFirst().orElseThrow()
                .failure();
        PoisonPolicy policy = flow ? Examples.timing(0) : Examples.counting(0, -1);
        return IntStream.rangeClosed(1, attempts).mapToObj(attempt -> new Trial.Plan(attempt, suspect, 5, policy))
                .map(plan -> flow ? new FlowTrial(plan, record, Object::new)
                        : new CountingTrial(plan, false, record, Object::new))
                .anyMatch(this::deliversTheGoodMessage);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void behindPoisonWithTheSameId(boolean flow) {
        putPoison(6);
        put("m3", GOOD, 1);
        assertThat(isReachedWithin(2, flow)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withTheIdOfTheMessageThatBeganThePause(boolean flow) {
        putPoison(6);
        put("m0", GOOD, 1);
        assertThat(isReachedWithin(1, flow)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aheadOfACopyOfTheMessageThatBeganThePause(boolean flow) {
        putPoison(6);
        put("other", GOOD, 9);
        put("m0", "poison 0", 1);
        assertThat(isReachedWithin(4, flow)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void behindMoreMessagesWithOneIdThanAnAttemptReads(boolean flow) {
        putPoison(1);
        IntStream.range(0, 1200).forEach(number -> put("same", "poison " + number, 1));
        put("other", GOOD, 1);
        assertThat(isReachedWithin(13, flow)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void asTheLastOfTheMessagesThatAnAttemptReads(boolean flow) {
        putPoison(flow ? 99 : 999);
        put("other", GOOD, 1);
        assertThat(isReachedWithin(2, flow)).isTrue();
    }

    @ParameterizedTest
    @Tag("adapter")
    @ValueSource(booleans = {true, false})
    void attemptsReachAGoodMessageDeepInABadBatch(boolean flow) {
        int stretch = flow ? 100 : 1000;
        putPoison(stretch * 6 / 10);
        put("other", GOOD, 1);
        putPoison(stretch);
        assertThat(isReachedWithin(2 * stretch, flow)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void amongTheMessagesOfAnotherSelector(boolean flow) {
        putPoison(6);
        put("other", GOOD, 1);
        IntStream.range(0, 20).forEach(number -> put("foreign" + number, FOREIGN, number % 2));
        assertThat(isReachedWithin(2, flow)).isTrue();
    }

    /** No message need be tried more often than the good one has been, and each attempt tries at least one. */
    @ParameterizedTest
    @Tag("adapter")
    @ValueSource(booleans = {true, false})
    void onAnyQueue(boolean flow) {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed * 7919L);
            queue.clear();
            record = new FailureRecord();
            int depth = 5 + random.nextInt(random.nextBoolean() ? 10 : 250);
            int ids = List.of(1, 3, depth, 100 * depth).get(random.nextInt(4));
            int good = 1 + random.nextInt(depth - 1);
            double foreign = random.nextBoolean() ? 0 : 0.5;
            for (int place = 0; place < depth; place++) {
                boolean isForeign = place > 0 && random.nextDouble() < foreign;
                put("m" + random.nextInt(ids), place == good ? GOOD
                        : isForeign ? FOREIGN : "poison " + random.nextInt(depth), 1 + random.nextInt(3));
            }
            assertThat(isReachedWithin(3 * depth, flow)).as("seed %d", seed).isTrue();
        }
    }
}

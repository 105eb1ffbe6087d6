// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.jmx;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.common.privacy.Quoting;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.FailedMessage;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.Rejection;
import io.github.backstop.port.management.MessageFailure;
import io.github.backstop.port.management.OpenHistoryEntry;
import io.github.backstop.port.management.OpenMessage;
import io.github.backstop.port.management.OpenMessageContent;
import io.github.backstop.port.management.OpenQueueDepth;
import io.github.backstop.port.management.OpenQueueSample;
import io.github.backstop.port.management.OpenSetting;
import io.github.backstop.port.management.PoisonExplanation;
import io.github.backstop.port.management.ScannedRow;
import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.MessageVerb;
import io.github.backstop.port.message.WatchedQueues;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.runtime.HostControl;
import io.github.backstop.runtime.ListenerPort;
import io.github.backstop.runtime.MovedMessage;
import io.github.backstop.runtime.PortOutages;
import io.github.backstop.runtime.PortSnapshot;
import io.github.backstop.runtime.PortValues;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The MXBean as a view of the port. */
final class ManagedPort extends ManagedSettings {
    private final ListenerPort port;

    ManagedPort(ListenerPort port) {
        super(port);
        this.port = port;
    }

    @Override
    public String getName() {
        return port.identity().name();
    }

    @Override
    public String getState() {
        return port.health().state().kind().name();
    }

    @Override
    public String getCondition() {
        return port.health().condition();
    }

    @Override
    public Map<String, String> getStatus() {
        return port.health().status();
    }

    @Override
    public int getFailingCount() {
        return port.health().failingCount();
    }

    @Override
    public String getFirstMove() {
        return port.waiting().firstMove().filter(any -> !getCondition().equals(Condition.PAUSED.name()))
                .map(Instant::toString).orElse("");
    }

    @Override
    public long getLongestDeliverySeconds() {
        return port.health().longestDelivery().toSeconds();
    }

    @Override
    public String getStateSince() {
        return port.health().stateSince().toString();
    }

    @Override
    public String getStoppedBy() {
        StoppedBy by = port.health().state().stoppedBy();
        return by == null ? "" : by.name();
    }

    @Override
    public String getReason() {
        return port.health().reason();
    }

    @Override
    public String getProblem() {
        return port.health().problem();
    }

    @Override
    public boolean isStalled() {
        return port.health().isStalled();
    }

    @Override
    public String getStalledBy() {
        return port.health().stalledBy();
    }

    @Override
    public boolean isStandby() {
        return port.health().isStandby();
    }

    @Override
    public boolean isPaused() {
        return port.outages().status().isPresent();
    }

    @Override
    public String getPausedSince() {
        return port.outages().status().map(pause -> pause.since().toString()).orElse("");
    }

    @Override
    public String getPauseCause() {
        return port.outages().status().map(PortOutages.Status::cause).orElse("");
    }

    @Override
    public String getAttemptProblem() {
        return port.outages().attemptProblem();
    }

    @Override
    public String getNextAttempt() {
        if (port.health().restartsByItself()) {
            return port.health().state().since().plus(port.snapshot().settings().recoveryInterval()).toString();
        }
        return port.outages().status().flatMap(PortOutages.Status::nextAttempt).map(Instant::toString).orElse("");
    }

    @Override
    public long getOutages() {
        return port.outages().count();
    }

    @Override
    public void tryNow(String operator) {
        port.outages().tryNow();
        port.messages().asked("try now", operator);
    }

    @Override
    public void dismissOutage(String operator) {
        port.outages().dismiss();
        port.messages().asked("dismiss the outage", operator);
    }

    @Override
    public boolean isStarting() {
        return port.health().isStarting();
    }

    @Override
    public String getAdvice() {
        return port.health().missingQueue().text();
    }

    @Override
    public String getUnknownDepths() {
        return port.messages().watchedQueues().map(WatchedQueues::unknownDepths).orElse("");
    }

    @Override
    public String getSubscription() {
        return new PortValues(port).subscription().name();
    }

    @Override
    public String getApplication() {
        return port.beans();
    }

    @Override
    public String getDestination() {
        return port.identity().destination();
    }

    @Override
    public long getDelivered() {
        return now().delivered();
    }

    @Override
    public long getCommitted() {
        return now().committed();
    }

    @Override
    public long getRolledBack() {
        return now().rolledBack();
    }

    @Override
    public int getMaximumRetries() {
        return now().settings().maximumRetries();
    }

    @Override
    public int getMaximumSessions() {
        return now().settings().maximumSessions();
    }

    @Override
    public int getActiveSessions() {
        return now().activeSessions();
    }

    @Override
    public String getLastFailedMessageId() {
        return now().lastFailure().map(FailedDelivery::messageId).orElse("");
    }

    @Override
    public int getLastFailedDeliveryCount() {
        return now().lastFailure().map(FailedDelivery::deliveryCount).orElse(0);
    }

    @Override
    public String getLastFailure() {
        return now().lastFailure().map(failure -> failure.cause().text()).orElse("");
    }

    @Override
    public String getLastFailureTime() {
        return now().lastFailure().map(failure -> failure.at().toString()).orElse("");
    }

    @Override
    public String getEngine() {
        return mode().engine().engine().name();
    }

    @Override
    public String getEngineReason() {
        return mode().engine().reason();
    }

    @Override
    public String getConsumer() {
        return port.consumer();
    }

    @Override
    public long getMoved() {
        return now().moved();
    }

    @Override
    public Map<String, Long> getDispositions() {
        return port.counts().dispositions();
    }

    @Override
    public Map<String, Long> getFailuresByCause() {
        return port.counts().failures();
    }

    @Override
    public Map<String, Long> getProcessingTimes() {
        return port.counts().processingTimes();
    }

    @Override
    public long getProcessingMicros() {
        return port.counts().processingMicros();
    }

    @Override
    public Map<String, Long> getStops() {
        return port.counts().stops();
    }

    @Override
    public String getLastMovedMessageId() {
        return now().lastMoved().map(MovedMessage::messageId).orElse("");
    }

    @Override
    public String getLastMove() {
        return now().lastMoved().map(MovedMessage::text).orElse("");
    }

    @Override
    public MessageFailure getFailure(String messageId) {
        String id = messageId == null ? null : messageId.replaceFirst("^(ID:\\p{XDigit}{48})-\\p{XDigit}{12}$", "$1");
        Optional<FailedMessage> failed = port.failedMessage(id);
        if (failed.isPresent() && !messageId.equals(id)) { // the suffix names one of several messages with this MsgId
            failed = port.messages().fingerprint(messageId).flatMap(found -> port.failedMessage(id, found));
        }
        return failed.map(MessageFailure::of).orElse(null);
    }

    @Override
    public PoisonExplanation explain() {
        return explainWith(Map.of());
    }

    @Override
    public PoisonExplanation explainWith(Map<String, String> values) {
        return new PortExplanation(port).with(values);
    }

    @Override
    public Map<String, String> getSettings() {
        return mode().asMap();
    }

    @Override
    public List<OpenSetting> getSettingsInForce() {
        return Stream.concat(mode().inForce().stream(), port.configuration().stream())
                .map(OpenSetting::of).toList();
    }

    @Override
    public List<OpenHistoryEntry> getHistory() {
        return port.history().stream().map(OpenHistoryEntry::of).toList();
    }

    @Override
    public List<OpenQueueDepth> getQueueDepths() {
        return port.messages().depths().stream().map(OpenQueueDepth::of).toList();
    }

    @Override
    public List<OpenQueueSample> getWatchedQueues() {
        return port.messages().watchedQueues().stream().flatMap(queues -> queues.samples().stream())
                .map(OpenQueueSample::new).toList();
    }

    @Override
    public void refreshWatchedQueues(long maxAgeMillis, long waitMillis) {
        port.messages().watchedQueues()
                .ifPresent(queues -> queues.refresh(Duration.ofMillis(maxAgeMillis), Duration.ofMillis(waitMillis)));
    }

    @Override
    public List<OpenMessage> browseMessages(String place, int most) {
        return plainly(() -> port.messages().browse(MessagePlace.of(place), most).stream()
                .map(OpenMessage::of).toList());
    }

    @Override
    public List<ScannedRow> scanMessages(String place, List<String> texts) {
        return plainly(() -> port.messages().scan(MessagePlace.of(place), texts));
    }

    @Override
    public OpenMessageContent readMessage(String place, String messageId, int longestBody) {
        return plainly(() -> port.messages().read(MessagePlace.of(place), messageId, longestBody)
                .map(OpenMessageContent::of).orElse(null));
    }

    @Override
    public String resendMessage(String place, String messageId, String failedOn, String operator) {
        return plainly(() -> port.messages().resend(MessagePlace.of(place), messageId, failedOn, operator));
    }

    @Override
    public String handleMessage(String verb, String place, String messageId, String operator) {
        return plainly(() -> port.messages().perform(MessageVerb.of(verb), MessagePlace.of(place), messageId,
                operator));
    }

    @Override
    public void start(String operator) {
        port.messages().asked("start", operator);
        start();
    }

    @Override
    public void stop(String operator) {
        port.messages().asked("stop", operator);
        stop();
    }

    @Override
    public void stopWithFleet(String operator) {
        port.messages().asked("stop", operator);
        await(new HostControl(port).stopWithFleet(operator));
    }

    @Override
    public void liftFleetStop(String operator) {
        port.messages().asked("start", operator);
        await(new HostControl(port).liftFleetStop());
    }

    @Override
    public void startEverywhere(String operator) {
        await(plainly(() -> {
            port.cluster().requireCluster();
            port.messages().asked("start everywhere", operator);
            CompletableFuture<PortState> started = port.start();
            port.cluster().startEverywhere();
            return started;
        }));
    }

    @Override
    public void stopEverywhere(String operator) {
        await(plainly(() -> {
            port.cluster().requireCluster();
            port.messages().asked("stop everywhere", operator);
            CompletableFuture<PortState> stopped = port.stop();
            port.cluster().stopEverywhere(operator);
            return stopped;
        }));
    }

    @Override
    public String getCluster() {
        return port.cluster().describe();
    }

    @Override
    public void start() {
        await(plainly(port::start));
    }

    @Override
    public void stop() {
        await(port.stop());
    }

    @Override
    public void reportFailure(String messageId, String exceptionClass, String exceptionMessage, String stackTop) {
        port.reportFailure(messageId, new FailureCause(exceptionClass, exceptionMessage, stackTop));
    }

    @Override
    public boolean rejectMessage(String messageId, String queue, String reason) {
        return port.reject(messageId, new Rejection(queue,
                Privacy.ofThisServer().hides(port.identity().name()) ? Privacy.HIDDEN : reason));
    }

    @Override
    public boolean stopForMessage(String messageId, String reason) {
        return port.stopFor(messageId, reason);
    }

    private static <T> T plainly(Supplier<T> call) {
        try {
            return call.get();
        } catch (IllegalStateException e) {
            throw Quoting.forJmx(Quoting.sentenceOf(e));
        }
    }

    private PortMode mode() {
        return port.outages().mode();
    }

    private PortSnapshot now() {
        return port.snapshot();
    }

    private void await(CompletableFuture<PortState> settled) {
        if (port.isDeliveringOnThisThread()) {
            return; // the stop waits for this very thread
        }
        Duration longest = now().settings().drainTimeout();
        try {
            settled.get(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            // the caller reads the state; the port goes on by itself
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.port.management.OpenForecast;
import io.github.backstop.port.management.OpenWaitingGroup;
import io.github.backstop.port.management.SavedSettings;
import java.util.List;
import java.util.Map;

/** What the console uses of a listener port's MXBean. */
public interface PortMXBean {
    String getName();

    String getState();

    String getCondition();

    Map<String, String> getStatus();

    int getFailingCount();

    String getFailingCause();

    String getFirstMove();

    String getStateSince();

    String getStoppedBy();

    String getReason();

    String getAdvice();

    String getProblem();

    boolean isStalled();

    String getStalledBy();

    boolean isStarting();

    boolean isPaused();

    String getPausedSince();

    String getPauseCause();

    String getAttemptProblem();

    String getNextAttempt();

    long getOutages();

    Map<String, Long> getFailuresByCause();

    Map<String, Long> getProcessingTimes();

    long getProcessingMicros();

    void tryNow(String operator);

    OpenForecast forecast(long maxAgeMillis);

    SavedSettings savedSettings();

    String applySettings(String operator);

    void dismissOutage(String operator);

    List<OpenWaitingGroup> getWaitingGroups();

    Waiting[] getWaitingMessages();

    void retryWaiting(String messageId, String operator);

    void moveWaiting(String messageId, String operator);

    String getApplication();

    String getDestination();

    long getDelivered();

    long getCommitted();

    long getRolledBack();

    int getMaximumRetries();

    int getMaximumSessions();

    int getActiveSessions();

    String getLastFailedMessageId();

    int getLastFailedDeliveryCount();

    String getLastFailure();

    String getLastFailureTime();

    String getEngine();

    String getEngineReason();

    String getConsumer();

    long getMoved();

    Map<String, Long> getStops();

    Map<String, Long> getDispositions();

    Sample[] getWatchedQueues();

    String getLastMovedMessageId();

    String getLastMove();

    Map<String, String> getSettings();

    Setting[] getSettingsInForce();

    HistoryEntry[] getHistory();

    Failure getFailure(String messageId);

    Message[] browseMessages(String place, int most);

    Content readMessage(String place, String messageId, int longestBody);

    String handleMessage(String verb, String place, String messageId, String operator);

    void start(String operator);

    void stop(String operator);

    void stopWithFleet(String operator);

    void liftFleetStop(String operator);

    void startEverywhere(String operator);

    void stopEverywhere(String operator);

    String getCluster();

    boolean eraseMessage(String messageId);

    /** Composite data in JMX, as all of these. */
    interface Failure {
        String getMessageId();

        int getDeliveryCount();

        String getCause();

        String[] getTimes();
    }

    interface Setting {
        String getName();

        String getValue();

        String getSource();

        String getMeaning();

        String getUnit();
    }

    interface HistoryEntry {
        String getAt();

        String getId();

        String getText();

        String getMessageId();

        String getOperator();

        String getDetail();
    }

    interface Sample {
        String getPlace();

        String getQueue();

        long getDepth();

        String getOldestPutTime();

        long getCapacity();

        String getBaseQueue();

        String getQueueManager();

        String getQueueManagerId();

        boolean isCapped();

        String getSampledAt();

        String getFirstExpiry();
    }

    interface Message {
        String getMessageId();

        int getBackoutCount();

        String getOrigin();

        String getPutTime();

        int getPriority();

        boolean isPersistent();

        int getLength();

        String getFormat();
    }

    interface Waiting {
        String getMessageId();

        String getCause();

        int getFailures();

        String getSince();

        long getFailedSeconds();

        String getNextRetry();

        String getMovesAt();
    }

    interface Content {
        Message getMessage();

        Map<String, String> getHeaders();

        String getBody();

        boolean isText();

        boolean isWhole();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.management;

import io.github.backstop.dlq.RulesFile;
import io.github.backstop.formats.text.TextFileException;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;

/** Applies the rules of a file when their time has come, whoever asks and however often. */
final class ScheduledRules {
    private final String port;
    private final Supplier<RulesSchedule> schedule;
    private final BinaryOperator<String> handle;
    /** The last time: its file, its begin, and why it failed; empty if it did not. */
    private String lastFile = "";
    private long lastBegin;
    private String lastFailure = "";

    /** @param handle applies a table for an operator */
    ScheduledRules(String port, Supplier<RulesSchedule> schedule, BinaryOperator<String> handle) {
        this.port = port;
        this.schedule = schedule;
        this.handle = handle;
    }

    String run(String operator) {
        RulesSchedule now = schedule.get();
        if (!begins(now)) {
            return "";
        }
        try {
            String done = handle.apply(RulesFile.read(Path.of(now.file())), operator);
            failed("");
            return done;
        } catch (TextFileException refused) {
            return failed("deadLetterRules " + refused.getMessage());
        } catch (IOException | InvalidPathException unreadable) {
            return failed("deadLetterRules " + now.file() + " cannot be read: " + unreadable);
        } catch (IllegalArgumentException | IllegalStateException refused) {
            return failed("deadLetterRules " + now.file() + ": " + refused.getMessage());
        }
    }

    boolean isDue() {
        return isDue(schedule.get());
    }

    private synchronized boolean isDue(RulesSchedule now) {
        return !now.file().isBlank()
                && (!now.file().equals(lastFile) || System.nanoTime() - lastBegin >= now.interval().toNanos());
    }

    private synchronized boolean begins(RulesSchedule now) {
        if (!isDue(now)) {
            return false;
        }
        lastFile = now.file();
        lastBegin = System.nanoTime();
        return true;
    }

    private synchronized String failed(String why) {
        if (!why.isEmpty() && !why.equals(lastFailure)) {
            OperatorMessage.RULES_FAILED.log(port, lastFile, why);
        }
        lastFailure = why;
        return why;
    }
}

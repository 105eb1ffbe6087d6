// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.event.PortLog;
import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.verdict.PortMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a port starts and stops for each of its beans, as one (C20). Only the port's serial work opens and closes them.
 */
final class Members {
    private final String port;
    private volatile List<Delegate> all;
    private final List<Delegate> open = new ArrayList<>();
    private boolean allOpened;

    Members(String port, Delegate first) {
        this.port = port;
        all = List.of(first);
    }

    /** To be started with the next start, or by {@link #open(Delegate, Activation)}. */
    void add(Delegate member) {
        List<Delegate> more = new ArrayList<>(all);
        more.add(member);
        all = List.copyOf(more);
    }

    void remove(Delegate member) {
        all = all.stream().filter(other -> other != member).toList();
        if (open.remove(member)) {
            close(member);
        }
    }

    /** Opens all or none, in place of those that are open. Returns what prevented that. */
    Optional<Throwable> open(Activation activation) {
        close();
        for (Delegate member : all) {
            Optional<Throwable> failure = open(member, activation);
            if (failure.isPresent()) {
                close();
                return failure;
            }
        }
        allOpened = true;
        return Optional.empty();
    }

    Optional<Throwable> open(Delegate member, Activation activation) {
        try {
            member.activate(activation);
            open.add(member);
            return Optional.empty();
        } catch (Exception | Error e) {
            // an Error too: a start must settle, or the port could neither be started nor stopped
            return Optional.of(e);
        }
    }

    boolean isOpen() {
        return allOpened;
    }

    /** Closes all of them, and logs each failure. */
    void close() {
        allOpened = false;
        List<Delegate> closing = List.copyOf(open);
        open.clear();
        closing.forEach(this::close);
    }

    private void close(Delegate member) {
        try {
            member.deactivate();
        } catch (Exception | Error e) {
            new PortLog().write(PortMessage.DEACTIVATION_FAILED, port, e);
        }
    }

    PortMode.Access access(PortSettings settings) {
        if (all.stream().allMatch(Delegate::choosesMessages)) {
            return PortMode.Access.ANY;
        }
        return all.stream().allMatch(member -> member.choosesMessages(settings)) ? PortMode.Access.ANY_IN_PAUSE
                : PortMode.Access.NEXT;
    }

    /** Who finds messages. */
    String consumer() {
        return all.stream().map(Delegate::consumer).distinct().collect(Collectors.joining(", "));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.access;

import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.DeletedMessage;
import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.FailureOverview.QueueCounts;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.RecentJobs;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.PortRoles;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the ports that a request concerns, and the caller's role on them. */
public record PortGuard(FailedMessages messages, BulkJobs jobs, Caller caller) {

    /** For whatever reaches beyond single ports, and for every route that nobody has thought about. */
    public static final List<String> ALL_PORTS = List.of(PortRoles.ALL);
    /** For a request that shows nothing of any port, or leaves out those that the caller does not see. */
    public static final List<String> OWN_PORTS = List.of();

    /** Stands for a port that the caller neither sees nor has named, so that a refusal does not tell its name. */
    private static final String OTHER_PORT = "*";
    private static final String ATTRIBUTE = PortGuard.class.getName();

    public static PortGuard of(HttpServletRequest request) {
        return (PortGuard) request.getAttribute(ATTRIBUTE);
    }

    public void guards(HttpServletRequest request) {
        request.setAttribute(ATTRIBUTE, this);
    }

    /** Returns the caller with the lowest role that it has on these ports. Throws SecurityException if it has none. */
    public Caller admit(List<String> ports) {
        PortRoles roles = caller.roles();
        require(ports, roles::sees, "a role");
        return new Caller(caller.user(), ports.isEmpty() ? roles.operatesAllItSees()
                : ports.stream().allMatch(roles::operates), roles);
    }

    /** The same for a change. */
    public Caller admitOperator(List<String> ports) {
        require(ports.isEmpty() ? ALL_PORTS : ports, caller.roles()::operates, "the role " + Caller.OPERATOR_ROLE);
        return admit(ports);
    }

    private void require(List<String> ports, Predicate<String> allowed, String role) {
        ports.stream().filter(allowed.negate()).findFirst().ifPresent(port -> {
            String where = port.isEmpty() ? "all ports" : port.equals(OTHER_PORT) ? "another port" : "port " + port;
            throw new SecurityException("This needs " + role + " on " + where + ". " + caller.user() + " is "
                    + caller.roles().description() + ".");
        });
    }

    /** A query that names no port covers all. */
    public static List<String> named(List<String> ports) {
        return ports.isEmpty() ? ALL_PORTS : ports;
    }

    /** A port shows its whole backout queue, which other ports may share, and the dead letters meant for that. */
    public List<String> place(String port, List<String> places) {
        List<String> names = places.stream().map(place -> place.strip().toUpperCase(Locale.ROOT)).toList();
        boolean backout = names.contains("BACKOUT");
        if (!caller.sees(port) || !(backout || names.contains("DEAD_LETTER"))) {
            return List.of(port);
        }
        List<String> users = backoutUsers(queue -> queue.ports().contains(port)).map(this::unnamed).toList();
        // a port that has been read and has no backout queue shares nothing
        return users.isEmpty() && !backout && messages.overview().ports().containsKey(port) ? List.of(port)
                : named(users);
    }

    private String unnamed(String port) {
        return port.isEmpty() || caller.sees(port) ? port : OTHER_PORT;
    }

    /** For failed messages that are selected by id, or else by conditions of which the port is one. */
    public List<String> selection(List<String> ids, List<String> ports) {
        return ids.isEmpty() ? named(ports)
                : named(Stream.concat(ports.stream(), messages.find(ids).map(this::owner).map(this::unnamed))
                        .distinct().toList());
    }

    public List<String> job(String id) {
        return portsOf(jobs.status(id), caller).stream().map(this::unnamed).toList();
    }

    /** A deleted message of no certain port is as open as its job, and as the backout queue that it was on. */
    public List<String> deleted(String id) {
        List<String> ports = new ArrayList<>();
        for (DeletedMessage.Owner owner : jobs.ownersOfDeleted(id)) {
            if (owner.port().isEmpty()) {
                ports.addAll(job(owner.job()));
                backoutUsers(queue -> queue.queue().equals(owner.from())).map(this::unnamed).forEach(ports::add);
            } else {
                ports.add(unnamed(owner.port()));
            }
        }
        return named(ports);
    }

    /** A job's audit is as open as the job, for as long as that is stored. */
    public List<String> history(String port, String job) {
        try {
            return port.isEmpty() && !job.isEmpty() ? job(job) : List.of(port);
        } catch (NoSuchElementException forgotten) {
            return ALL_PORTS;
        }
    }

    public static RecentJobs visibleJobs(BulkJobs jobs, Caller caller) {
        RecentJobs all = jobs.recent();
        return new RecentJobs(all.jobs().stream().filter(job -> portsOf(job, caller).stream().allMatch(caller::sees))
                .toList(), all.problem());
    }

    /** Whoever started a job was allowed its messages of no known port. */
    private static List<String> portsOf(JobStatus job, Caller caller) {
        if (!job.operator().replaceFirst(" at \\S+$", "").equals(caller.user())) {
            return named(job.ports());
        }
        List<String> known = job.ports().stream().filter(port -> !port.isEmpty()).toList();
        return named(known.isEmpty() ? caller.roles().operator() : known);
    }

    /** A message of no known port belongs to each port that backs out to its queue. */
    private String owner(FailedMessage message) {
        if (!message.port().isEmpty()) {
            return message.port();
        }
        List<String> users = backoutUsers(queue -> queue.queue().equals(message.queue())
                && queue.queueManager().equals(message.queueManager())).toList();
        return Stream.concat(users.stream().filter(caller.roles()::operates), users.stream().filter(caller::sees))
                .findFirst().orElse(PortRoles.ALL);
    }

    private Stream<String> backoutUsers(Predicate<QueueCounts> wanted) {
        return messages.overview().queues().stream().filter(queue -> !queue.deadLetter()).filter(wanted)
                .flatMap(queue -> queue.ports().stream());
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What {@code install} will not do, or not without the user's word. */
final class Refusals {
    /** A server finds a pool's prepared transactions by these names. */
    private static final List<String> RECOVERY_NAMES = List.of(ServerObject.POOL_NAME, "uniqueName");

    private final InstallOptions options;
    private final List<String> lines = new ArrayList<>();

    Refusals(InstallOptions options) {
        this.options = options;
    }

    void ofPoolNames(List<ServerObject> file, Survey server) {
        Map<ServerObject.Id, ServerObject> found = Comparison.byId(server.objects());
        for (ServerObject wanted : file) {
            for (String name : RECOVERY_NAMES) {
                String present = found.getOrDefault(wanted.id(), wanted).property(name);
                if (!present.isEmpty() && !present.equals(wanted.property(name))) {
                    lines.add("The " + Wording.label(wanted) + " has the " + name + " " + present + " on the server. "
                            + "Crash recovery needs that name, so write \"" + (name.equals(ServerObject.POOL_NAME)
                                    ? "name" : name) + ": " + present + "\" into the file.");
                }
            }
        }
    }

    void ofSubscriptions(Set<Subscription> present, Release wanted) {
        Set<String> keys = wanted.subscriptions().stream().map(Subscription::key).collect(Collectors.toSet());
        for (Subscription old : present) {
            if (!keys.contains(old.key()) && !options.changeSubscription()) {
                lines.add("No port would read the durable subscription " + old.label() + " any more, and its "
                        + "publications would stay there. Keep its subscriptionName and clientId, or confirm with "
                        + "--change-subscription and move its backlog.");
            }
        }
    }

    void ofUnseenSubscriptions(Release wanted, Survey server) {
        if (!server.unseen().isEmpty() && !wanted.subscriptions().isEmpty() && !options.changeSubscription()) {
            lines.add("install cannot see whether the server's durable subscriptions are those of the file. "
                    + server.unseen() + " Fix that, or confirm with --change-subscription.");
        }
    }

    void ofUnknownResets(List<ServerObject> file) {
        Set<String> unknown = new TreeSet<>(options.reset());
        file.stream().map(Wording::name).forEach(unknown::remove);
        unknown.forEach(name -> lines.add("--reset names " + name + ", which the file does not have."));
    }

    /** A port's stops and journal go by its name, and the file may be that of another server. */
    void ofConflicts(Comparison comparison, Release installed, Release wanted, boolean adoption) {
        List<String> conflicts = new ArrayList<>(comparison.conflicts());
        Set<String> lacking = new TreeSet<>(installed.ports());
        lacking.removeAll(wanted.ports());
        if (!options.overwrite() && (adoption || lacking.equals(installed.ports()))) {
            lacking.forEach(port -> conflicts.add("port " + port + ": the server runs it, and the file lacks it"));
        }
        if (!conflicts.isEmpty()) {
            lines.add((adoption ? "This server was not set up by install, and differs from the file:"
                    : "The server and the file conflict:") + "\n    " + String.join("\n    ", conflicts)
                    + "\nWrite the server's values into the file, or let the file win with --overwrite.");
        }
    }

    void throwIfAny() throws RefusedException {
        if (!lines.isEmpty()) {
            throw new RefusedException(String.join("\n", lines) + "\nNothing was changed.");
        }
    }
}

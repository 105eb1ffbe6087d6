// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import io.github.backstop.ra.recovery.Deployment.Link;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/** Two-phase commit with presumed abort: only a commit is logged, and recovery rolls back what the log lacks. */
abstract class TransactionManager {
    final ServerRun run;
    /** The connections of the transaction or recovery that is under way. */
    final Map<Resource, Link> links = new LinkedHashMap<>();
    /** Those that get the outcome now, and then leave the log. */
    private final List<Resource> participants = new ArrayList<>();
    /** Whether it is asking its pools for recovery's connections. */
    boolean collecting;
    /** Whether the recovery at its start is under way. */
    boolean recovering;

    TransactionManager(ServerRun run) {
        this.run = run;
    }

    /** The system property that names the server's directory, by which Backstop recognises the server. */
    abstract String directoryProperty();

    abstract void recover();

    /** Notes that an outcome has failed, and returns whether the branch stays in the log. */
    abstract boolean keeps(XAException failure);

    /** Returns whether it has logged a failure, and will recover again. */
    abstract boolean willRetry();

    /** Returns whether Backstop may hold its recovery up. */
    abstract boolean needsGate();

    /** Called whenever Backstop has done so. */
    void waited() { }

    final List<Object> state() {
        return List.of(recovering, willRetry(), run.resources.stream().map(one -> List.of(participants.contains(one),
                Optional.ofNullable(links.get(one)).map(Link::xa))).toList());
    }

    final void transact() {
        run.resources.forEach(this::connect);
        if (links.size() == run.resources.size()) {
            boolean prepared = prepare();
            run.step("before the decision to " + (prepared ? "commit" : "roll back"));
            run.resources.forEach(resource -> resource.logged = prepared);
            participants.addAll(run.resources);
            finish();
        }
        release();
    }

    private boolean prepare() {
        try {
            for (Resource resource : run.resources) {
                links.get(resource).xa().start(resource.xid, XAResource.TMNOFLAGS);
            }
            for (Resource resource : run.resources) {
                links.get(resource).xa().end(resource.xid, XAResource.TMSUCCESS);
            }
            for (Resource resource : run.resources) {
                run.step("before prepare of " + resource.name);
                resource.askedToPrepare = true;
                links.get(resource).xa().prepare(resource.xid);
            }
            return true;
        } catch (XAException voteAgainst) {
            return false;
        }
    }

    /** Leaves out a resource that cannot be reached. */
    final void connect(Resource resource) {
        run.connect(resource).ifPresent(link -> links.put(resource, link));
    }

    final void connectAll() {
        for (Resource resource : run.resources) {
            run.step("before recovery connects to " + resource.name);
            connect(resource);
        }
    }

    /** Returns whether the resource lists its branch. */
    final boolean scan(Resource resource) throws XAException {
        run.step("before the scan of " + resource.name);
        boolean listed = links.get(resource).xa().recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN).length > 0;
        if (listed) {
            participants.add(resource);
        } else {
            links.remove(resource).close();
        }
        return listed;
    }

    final void finish() {
        boolean commit = run.resources.stream().anyMatch(resource -> resource.logged);
        for (Resource resource : List.copyOf(participants)) {
            run.step("before the outcome of " + resource.name);
            try {
                if (commit) {
                    links.get(resource).xa().commit(resource.xid, false);
                } else {
                    links.get(resource).xa().rollback(resource.xid);
                }
            } catch (XAException e) {
                if (keeps(e)) {
                    participants.remove(resource);
                }
            }
            resource.toldOutcome = true;
            links.remove(resource).close();
        }
        run.step("before the log is updated");
        participants.forEach(resource -> resource.logged = false);
    }

    final void release() {
        links.values().forEach(Link::close);
        links.clear();
        participants.clear();
    }
}

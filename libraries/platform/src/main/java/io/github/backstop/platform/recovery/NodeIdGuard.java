// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.platform.PayaraNodeId;
import io.github.backstop.platform.PayaraXaPools;
import io.github.backstop.platform.PlatformMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.transaction.xa.Xid;

/**
 * Lets Payara recover a crash only with the node id that its branches have. With another, it would ignore them and
 * forget its decisions. Thread-safe.
 */
public final class NodeIdGuard {
    private static final Optional<NodeIdGuard> OF_SERVER = of(System.getProperties());

    private final PayaraNodeId node;
    private final Path file;
    private final Properties jvm;
    private final UnseenBranches unseen;
    /**
     * The system property with the id that this run has saved. The copies of the adapter and the data sources share no
     * class, so the interned name is also their lock.
     */
    private final String savedProperty;
    private final Optional<SavedNodeId> atStart;
    private volatile String lastWarning = "";

    NodeIdGuard(PayaraNodeId node, Path file, Properties jvm, Callable<PayaraXaPools> pools) {
        this.node = node;
        this.file = file;
        this.jvm = jvm;
        unseen = new UnseenBranches(pools, file.getParent());
        savedProperty = ("io.github.backstop.nodeId:" + file).intern();
        atStart = read();
    }

    private static Optional<NodeIdGuard> of(Properties system) {
        String root = system.getProperty("com.sun.aas.instanceRoot");
        if (root == null) {
            return Optional.empty();
        }
        // An instance with a copy of another's directory must not take that one's id.
        String name = system.getProperty("com.sun.aas.instanceName", "server") + ".node-id";
        Path file = Path.of(root, "backstop", name);
        return PayaraNodeId.find().map(node -> new NodeIdGuard(node, file, system, PayaraXaPools::read));
    }

    /** Returns empty on other servers. */
    public static Optional<NodeIdGuard> ofServer() {
        return OF_SERVER;
    }

    /** Call it before each prepare. The branch can be older than the server's id. Only a new id touches the disk. */
    public void save(Xid branch) {
        String id = branch.getFormatId() == PayaraNodeId.XID_FORMAT ? PayaraNodeId.in(branch) : "";
        if (id.isEmpty() || id.equals(jvm.getProperty(savedProperty))) {
            return;
        }
        try {
            saveNewId(node.host(), id);
        } catch (IOException | ReflectiveOperationException e) {
            warn(e);
        }
    }

    private void saveNewId(String host, String id) throws IOException {
        synchronized (savedProperty) {
            if (id.equals(jvm.getProperty(savedProperty))) {
                return;
            }
            SavedNodeId now = new SavedNodeId(host, id, jvm.getProperty(savedProperty, id));
            // a server that starts on a full disk keeps the file that it has
            if (!read().equals(Optional.of(now))) {
                replaceFile(now);
            }
            jvm.setProperty(savedProperty, id);
        }
    }

    private void replaceFile(SavedNodeId now) throws IOException {
        try {
            now.write(file);
        } catch (IOException e) {
            // recovery would take the outdated id
            Files.deleteIfExists(file);
            throw e;
        }
    }

    /** Returns the ids with which the previous run prepared branches, unless it was on another host. */
    public List<String> formerIds() {
        try {
            if (atStart.isPresent() && atStart.get().host().equals(node.host())) {
                return List.of(atStart.get().id(), atStart.get().previous());
            }
        } catch (ReflectiveOperationException e) {
            warn(e);
        }
        return List.of();
    }

    /**
     * For recovery after a crash, while it connects. Under another host name, this waits until an operator deletes the
     * file, if a prepared branch may need the saved id. The directory may be the copy of a running server, whose
     * branches that id would roll back.
     *
     * @param listed the prepared branches of the caller's resource; empty if its scan has not succeeded
     */
    public void restoreOrWait(Optional<? extends Set<? extends Xid>> listed) {
        Optional<SavedNodeId> crashed = read();
        if (crashed.isPresent() && !restore(crashed.get())) {
            reasonToWait(crashed.get(), listed).ifPresent(reason -> awaitDeletion(crashed.get(), reason));
        }
    }

    private Optional<String> reasonToWait(SavedNodeId crashed, Optional<? extends Set<? extends Xid>> listed) {
        if (listed.isEmpty()) {
            return Optional.of("a database or queue manager has not listed its branches");
        }
        if (listed.get().stream().anyMatch(crashed::owns)) {
            return Optional.of("a prepared branch has the old id");
        }
        return unseen.reason();
    }

    /** For that recovery's scans, which must not wait. The ORB may have started since it connected. */
    public void restore() {
        read().ifPresent(this::restore);
    }

    /** Returns false if the id is another host's. */
    private boolean restore(SavedNodeId crashed) {
        try {
            String now = node.get();
            if (now.isEmpty() || now.equals(crashed.id()) || !node.isUsedByRecovery()) {
                return true;
            }
            if (!node.host().equals(crashed.host())) {
                return false;
            }
            node.set(crashed.id());
            PlatformMessage.NODE_ID_RESTORED.log(now, crashed.id());
        } catch (ReflectiveOperationException e) {
            warn(e);
        }
        return true;
    }

    private void awaitDeletion(SavedNodeId crashed, String reason) {
        RecoveryWait.Attempt<Void, IllegalStateException> refusal = () -> {
            throw new IllegalStateException("another host name in the server's node id, and " + reason);
        };
        try {
            RecoveryWait.forNodeId(crashed).repeat(refusal, () -> Files.notExists(file) ? List.of() : List.of(file),
                    refused -> Sentence.of(refused.getMessage()),
                    (failure, left) -> PlatformMessage.NODE_ID_AWAITED.log(crashed.id(), reason, crashed.host(), file));
        } catch (IllegalStateException givenUp) {
            // an operator or an interrupt has ended the wait
        }
    }

    private Optional<SavedNodeId> read() {
        try {
            return SavedNodeId.read(file);
        } catch (IOException e) {
            warn(e);
            return Optional.empty();
        }
    }

    private void warn(Exception cause) {
        if (!cause.toString().equals(lastWarning)) {
            lastWarning = cause.toString();
            PlatformMessage.NODE_ID_NOT_KEPT.log(file, cause);
        }
    }
}

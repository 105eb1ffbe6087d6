// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import io.github.backstop.common.log.LogMessage;
import java.lang.management.ManagementFactory;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** The ports' end of each {@link DataSourceChannel} in this JVM. It never throws. */
public final class DataSources {
    private static final LogMessage NO_ANSWER = new LogMessage(System.getLogger("io.github.backstop.port"), "BSTP6302W",
            "the data sources could not be asked about a failed transaction: %s. Ports can miss an outage that a bean "
                    + "catches. If a class is missing, install the data source's jar as a library of the server, and "
                    + "restart");

    /** What a data source has seen fail. */
    public record Note(DatabaseFault fault, Throwable failure) { }

    private DataSources() { }

    /** Returns the releases of the jars that are loaded. */
    public static Stream<String> releases(MBeanServer server) {
        return channels(server).stream().map(name -> name.getKeyProperty("release"))
                .map(release -> release == null ? "0.14.0 or earlier" : ObjectName.unquote(release)).distinct();
    }

    /** Returns the failure on this thread that best explains a rollback of the work that began then. */
    public static Optional<Note> failureSince(long nanoTime) {
        Map<DatabaseFault, Note> notes = new EnumMap<>(DatabaseFault.class);
        forEach(channel -> {
            Map<String, Throwable> failures = channel.failuresSince(nanoTime);
            for (DatabaseFault fault : DatabaseFault.values()) {
                if (failures.containsKey(fault.name())) {
                    notes.put(fault, new Note(fault, failures.get(fault.name())));
                }
            }
        });
        return notes.values().stream().findFirst();
    }

    /** Takes the Xid of a transaction that the server has reported as rolled back. */
    public static void rollBackAbandoned(int formatId, byte[] globalTransactionId) {
        forEach(channel -> channel.rollBackAbandoned(formatId, globalTransactionId));
    }

    /** A data source that does not answer has taken over nothing. */
    public static boolean haveTakenOverCommit(int formatId, byte[] globalTransactionId) {
        List<Boolean> answers = new ArrayList<>();
        forEach(channel -> answers.add(channel.hasTakenOverCommit(formatId, globalTransactionId)));
        return answers.contains(true);
    }

    private static void forEach(Consumer<DataSourceChannel> call) {
        try {
            MBeanServer server = ManagementFactory.getPlatformMBeanServer();
            channels(server).forEach(name -> ask(JMX.newMBeanProxy(server, name, DataSourceChannel.class), call));
        } catch (RuntimeException | LinkageError e) {
            NO_ANSWER.log(e);
        }
    }

    private static Set<ObjectName> channels(MBeanServer server) {
        try {
            return server.queryNames(new ObjectName(DataSourceChannel.NAME + ",*"), null);
        } catch (MalformedObjectNameException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The jar of an undeployed application must not keep the others from answering. */
    private static void ask(DataSourceChannel channel, Consumer<DataSourceChannel> call) {
        try {
            call.accept(channel);
        } catch (UndeclaredThrowableException e) {
            NO_ANSWER.log(e.getCause());
        } catch (RuntimeException | LinkageError e) {
            NO_ANSWER.log(e);
        }
    }
}

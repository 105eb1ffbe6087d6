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
import java.util.function.Consumer;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** The ports' end of each {@link DataSourceChannel} in this JVM. Call it only after a failure. It never throws. */
public final class DataSources {
    private static final LogMessage NO_ANSWER = new LogMessage(System.getLogger("io.github.backstop.port"), "BSTP6302W",
            "the data sources could not be asked about a failed transaction: %s");

    /** What a data source has seen fail. */
    public record Note(DatabaseFault fault, Throwable failure) { }

    private DataSources() { }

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
            server.queryNames(new ObjectName(DataSourceChannel.NAME + ",*"), null)
                    .forEach(name -> ask(JMX.newMBeanProxy(server, name, DataSourceChannel.class), call));
        } catch (MalformedObjectNameException | RuntimeException | LinkageError e) {
            NO_ANSWER.log(e);
        }
    }

    /** An older jar, or that of an undeployed application, must not keep the others from answering. */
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

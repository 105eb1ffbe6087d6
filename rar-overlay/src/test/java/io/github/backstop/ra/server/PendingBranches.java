// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.server;

import io.github.backstop.ra.xa.PendingBranch;
import io.github.backstop.ra.xa.TransactionsMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** Reads the pending branches from JMX, as an operator's tool does. */
public final class PendingBranches {

    private PendingBranches() { }

    /** Returns those of the queue manager at this TCP port; other tests may have left theirs. */
    public static List<PendingBranch> at(int port) throws MalformedObjectNameException {
        return matching(branch -> branch.queueManager().contains("(" + port + ")"));
    }

    public static List<PendingBranch> matching(Predicate<PendingBranch> test) throws MalformedObjectNameException {
        MBeanServer jmx = ManagementFactory.getPlatformMBeanServer();
        return jmx.queryNames(new ObjectName("io.github.backstop:type=Transactions,*"), null).stream()
                .flatMap(name -> JMX.newMXBeanProxy(jmx, name, TransactionsMXBean.class).getPendingBranches().stream())
                .filter(test).toList();
    }

    /** Deletes the decisions for a queue manager that has ended for good, which later tests would keep retrying. */
    public static void discard(int port) {
        Path directory = Path.of(System.getProperty("user.home"), ".backstop", "transactions");
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.decision")) {
            for (Path file : files) {
                discardIfAt(file, port);
            }
        } catch (NoSuchFileException neverWritten) {
            // nothing to delete
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void discardIfAt(Path file, int port) throws IOException {
        try {
            if (Files.readString(file).contains("(" + port + ")")) {
                Files.delete(file);
            }
        } catch (NoSuchFileException completed) {
            // meanwhile
        }
    }
}

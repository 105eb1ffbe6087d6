// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ParentProcessTest {
    private static final int PATIENCE_MILLIS = 30_000;

    /** Waits for its child, as Maven does. */
    static final class Parent {
        public static void main(String[] arguments) throws IOException, InterruptedException {
            start(Child.class, arguments[0]).waitFor();
        }
    }

    /** Keeps a socket open and waits for ever, as the demo does. */
    static final class Child {
        public static void main(String[] arguments) throws IOException, InterruptedException {
            ParentProcess.haltWhenItEnds();
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]))) {
                socket.getOutputStream().write(1);
                new CountDownLatch(1).await();
            }
        }
    }

    private static Process start(Class<?> main, String argument) throws IOException {
        return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), main.getName(), argument).start();
    }

    @Test
    void aProcessEndsWhenOnlyItsParentIsKilled() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listener.setSoTimeout(PATIENCE_MILLIS);
            Process parent = start(Parent.class, String.valueOf(listener.getLocalPort()));
            try (Socket child = listener.accept()) {
                child.setSoTimeout(PATIENCE_MILLIS);
                assertThat(child.getInputStream().read()).isOne();
                List<ProcessHandle> children = parent.children().toList();
                try {
                    parent.destroy();

                    assertThat(child.getInputStream().read()).as("the end of the child's socket").isNegative();
                } finally {
                    children.forEach(ProcessHandle::destroyForcibly);
                }
            } finally {
                parent.destroyForcibly();
            }
        }
    }
}

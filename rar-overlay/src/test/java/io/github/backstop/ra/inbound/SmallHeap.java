// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestServer;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.testing.Waits;
import jakarta.resource.ResourceException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs ports in a JVM of their own, whose heap a test can fill. The child obeys one command a line. */
final class SmallHeap implements AutoCloseable {
    static final int MEGABYTE = 1 << 20;
    private static final String ANSWER = "answer ";

    private final Process process;
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

    SmallHeap(Path home) throws IOException {
        process = ChildJvm.of(Child.class, home, List.of("-Xmx160m", "-Xms160m", "-XX:+UseSerialGC", "-Xmn8m")).start();
        OwnThreads.start("read", "child", () -> process.inputReader(StandardCharsets.UTF_8).lines()
                .forEach(line -> (line.startsWith(ANSWER) ? answers : log).add(line)));
    }

    String ask(String command) throws IOException, InterruptedException {
        process.outputWriter(StandardCharsets.UTF_8).append(command).append('\n').flush();
        String answer = answers.poll(1, TimeUnit.MINUTES);
        assertThat(answer).as("the answer to %s; the child wrote %s", command, log).isNotNull();
        return answer.substring(ANSWER.length());
    }

    List<String> log() {
        return log;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    static final class Child {
        private final List<byte[]> ballast = new ArrayList<>();
        private final AtomicInteger processed = new AtomicInteger();
        private volatile boolean rejects;

        public static void main(String[] arguments) throws Exception {
            Waits.setDefaults();
            Child child = new Child();
            BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                System.out.println(ANSWER + child.obey(line.split(" ", 0)));
            }
            Runtime.getRuntime().halt(0);
        }

        private Object obey(String[] words) throws ResourceException {
            switch (words[0]) {
                case "start" -> start(words[1], Consumers.valueOf(words[2]), words[3]);
                case "reject" -> rejects = true;
                case "leave" -> leaveFree(Integer.parseInt(words[1]));
                case "free" -> ballast.clear();
                case "used" -> {
                    return used() / MEGABYTE;
                }
                case "processed" -> {
                    return processed.get();
                }
                default -> throw new IllegalArgumentException(words[0]);
            }
            return "done";
        }

        private void start(String port, Consumers consumer, String poolTimeout) throws ResourceException {
            BackstopResourceAdapter adapter = new BackstopResourceAdapter();
            adapter.setHostName("127.0.0.1");
            adapter.setPort(port);
            adapter.start(new TestServer());
            BackstopActivationSpec spec = new BackstopActivationSpec();
            spec.setResourceAdapter(adapter);
            spec.setQueueName("Q1");
            spec.setListenerPort("port");
            spec.setRecoveryInterval("1");
            spec.setMaximumSessions("5");
            spec.setDrainTimeout("1"); // IBM's client may hang in its close
            spec.setPoolTimeout(poolTimeout);
            consumer.with(more -> { }).accept(spec);
            if (rejects) {
                spec.setProfile("production");
                spec.setMaximumSessions("1");
                spec.setPoisonExceptions(NumberFormatException.class.getName());
            }
            TestBean bean = TestBean.forgetful("bean", (message, transaction) -> {
                if (rejects && message.getBody(String.class).length() >= MEGABYTE) {
                    throw new NumberFormatException("too long");
                }
                processed.incrementAndGet();
            });
            adapter.endpointActivation(bean, spec);
            Ports.awaitState("port", "STARTED");
        }

        private void leaveFree(int megabytes) {
            long toFill = Runtime.getRuntime().maxMemory() - used() - (long) megabytes * MEGABYTE;
            for (long filled = 0; filled < toFill; filled += MEGABYTE) {
                ballast.add(new byte[MEGABYTE]);
            }
        }

        private static long used() {
            System.gc();
            return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import static io.github.backstop.description.liberty.InstalledNames.hasName;

import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What Liberty logs from now on. Without further features, nothing else tells whether it has taken a change. */
final class MessagesLog {
    static final String READY = "CWWKF0011I";

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int POLLS_PER_CHECK = 150;

    /** In the JSON format, further fields follow the text. */
    private static final Pattern MESSAGE = Pattern.compile("\\b(CWWK[A-Z]|J2CA|BSTP)\\d{4}[IWE]:? .*?(?=\",\"|$)");
    private static final Pattern REFUSED = Pattern.compile("CWWKG00(14|15|74|75)E|CWWKF00(01|33)E|J2CA7002E");
    private static final Pattern NOT_STARTED = Pattern.compile("CWWKZ0(00[245]E|012I|014W|021E|106E|124E)");
    private static final Pattern STARTED = Pattern.compile("CWWKZ000[13]I");
    private static final Pattern STOPPED = Pattern.compile("CWWKZ0009I");

    /** Tells whether the server's process still runs. */
    interface Pulse {
        boolean isRunning() throws IOException, InterruptedException;
    }

    private final Path file;
    private final Pulse pulse;
    private final List<String> messages = new ArrayList<>();
    private final InstalledNames installed;
    private final Set<String> earlierErrors = new HashSet<>();
    private boolean showsEarlierStart;
    private Object identity;
    private long position;

    /** @param objects what the server is to have */
    MessagesLog(LibertyConfiguration configuration, List<ServerObject> objects, Pulse pulse) throws IOException {
        this.pulse = pulse;
        installed = new InstalledNames(configuration, objects);
        String standard = configuration.variable("com.ibm.ws.logging.log.directory")
                .or(() -> configuration.variable("LOG_DIR")).orElse("${server.output.dir}/logs");
        file = configuration.path(configuration.setting("logging", "logDirectory", standard))
                .resolve(configuration.setting("logging", "messageFileName",
                        configuration.variable("com.ibm.ws.logging.message.file.name").orElse("messages.log")));
        if (exists()) {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            identity = attributes.fileKey();
            position = attributes.size();
            readEarlierMessages();
        }
    }

    private void readEarlierMessages() throws IOException {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(Files.newInputStream(file),
                StandardCharsets.UTF_8))) {
            messagesIn(reader.lines()).forEach(message -> {
                showsEarlierStart |= message.startsWith(READY);
                if (REFUSED.matcher(message).lookingAt()) {
                    earlierErrors.add(message);
                }
            });
        }
    }

    private static Stream<String> messagesIn(Stream<String> lines) {
        return lines.map(MESSAGE::matcher).filter(Matcher::find).map(Matcher::group);
    }

    boolean exists() {
        return Files.exists(file);
    }

    Path file() {
        return file;
    }

    /**
     * Waits for a message, and until applications have started.
     *
     * @param id       a pattern; empty if only the applications count
     * @param starting the applications that must start
     * @param others   those that must start again if they stop
     */
    void await(String id, Set<String> starting, Set<String> others)
            throws IOException, InterruptedException, RefusedException {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        for (int poll = 1; true; poll++) {
            readOn();
            Optional<String> failure = messages.stream().filter(message -> refusesTheChange(message, id.equals(READY))
                    || (NOT_STARTED.matcher(message).lookingAt() && Stream.concat(starting.stream(), others.stream())
                            .anyMatch(name -> hasName(message, name)))).findFirst();
            if (failure.isPresent()) {
                throw new RefusedException("Liberty has logged in " + file + ":\n" + failure.get());
            }
            boolean logged = id.isEmpty() || messages.stream().anyMatch(Pattern.compile("^" + id).asPredicate());
            if (logged && !drains() && starting.stream().allMatch(name -> runs(name).orElse(false))
                    && others.stream().allMatch(name -> runs(name).orElse(true))) {
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new RefusedException("Liberty has not finished after " + LIMIT.toMinutes() + " minutes; see "
                        + file);
            }
            if (poll % POLLS_PER_CHECK == 0 && !pulse.isRunning()) {
                throw new RefusedException("Liberty has ended; see " + file);
            }
            Thread.sleep(PAUSE.toMillis());
        }
    }

    /**
     * Each start repeats the errors of the team's own elements, so such an error counts only if it is known to be new.
     * One about an installed object always counts, because an unfinished installation may have left it in the log.
     */
    private boolean refusesTheChange(String message, boolean atStart) {
        if (!REFUSED.matcher(message).lookingAt()) {
            return false;
        }
        boolean isNew = (showsEarlierStart || !atStart) && !earlierErrors.contains(message);
        return isNew || installed.appearIn(message);
    }

    /** Liberty can report an update while the application that it stops still finishes its deliveries. */
    private boolean drains() {
        return messages.stream().filter(message -> message.matches("BSTP180[12]I.*")).reduce((first, second) -> second)
                .filter(message -> message.startsWith("BSTP1801I")).isPresent();
    }

    /** Returns nothing if the application has neither started nor stopped. */
    private Optional<Boolean> runs(String application) {
        return messages.stream().filter(message -> STARTED.matcher(message).lookingAt()
                        || STOPPED.matcher(message).lookingAt()).filter(message -> hasName(message, application))
                .reduce((first, second) -> second).map(message -> STARTED.matcher(message).lookingAt());
    }

    private void readOn() throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            Object now = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            if (!Objects.equals(now, identity) || channel.size() < position) {
                identity = now;
                position = 0;
            }
            byte[] added = Channels.newInputStream(channel.position(position)).readAllBytes();
            int complete = new String(added, StandardCharsets.ISO_8859_1).lastIndexOf('\n') + 1;
            position += complete;
            messagesIn(new String(added, 0, complete, StandardCharsets.UTF_8).lines()).forEach(messages::add);
        } catch (NoSuchFileException notYet) {
            position = 0;
        }
    }
}

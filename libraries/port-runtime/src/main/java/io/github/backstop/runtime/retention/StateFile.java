// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retention;

import io.github.backstop.common.DurableFiles;
import io.github.backstop.port.event.PortLog;
import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.PortStatus.Scope;
import io.github.backstop.port.status.StopWording;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.Properties;

/**
 * How a port was left, in a file of its own: properties that an administrator can read, and delete. Written anew beside
 * the old one, then renamed, so that a crash leaves one of both.
 */
public final class StateFile implements StateMemory {
    private static final String STARTED = "STARTED";
    private static final int LARGEST_MIB = 4;

    private final PortLog log = new PortLog();
    private final String port;
    private final Path file;
    private boolean unreachableLogged;

    /** @param directory made if it is missing; of this server alone */
    public StateFile(Path directory, String port) {
        this.port = port;
        file = directory.resolve(fileName(port) + ".properties");
    }

    /** Letters, digits and a few signs as they are, all else as %XX: a port's name may hold any character. */
    static String fileName(String port) {
        StringBuilder name = new StringBuilder();
        for (byte b : port.getBytes(StandardCharsets.UTF_8)) {
            char c = (char) (b & 0xff);
            if (c < 128 && (Character.isLetterOrDigit(c) || c == '-' || c == '_' || c == '.')) {
                name.append(c);
            } else {
                name.append(String.format("%%%02X", b & 0xff));
            }
        }
        return name.toString();
    }

    /** Renames the file saved under the port's former name, unless the port already has its own. */
    public synchronized void takeOver(String formerName) {
        Path former = file.resolveSibling(fileName(formerName) + ".properties");
        try {
            if (Files.exists(former) && !Files.exists(file)) {
                Files.move(former, file, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            log.write(PortMessage.STATE_NOT_READ, port, former, e);
        }
    }

    @Override
    public synchronized Optional<LeftState> recall() {
        try {
            return read();
        } catch (IOException e) {
            log.write(PortMessage.STATE_NOT_READ, port, file, StateMemory.explain(e));
            return Optional.empty();
        }
    }

    @Override
    public synchronized Optional<LeftState> read() throws IOException {
        if (!Files.exists(file)) {
            // A server that may not enter the default directory has never saved anything, and its ports must start.
            if (!Files.notExists(file) && !unreachableLogged) {
                unreachableLogged = true;
                log.write(PortMessage.STATE_NOT_READ, port, file, "its directory cannot be entered, so initialState "
                        + "applies");
            }
            return Optional.empty();
        }
        long size = size();
        if (size == 0 || size > LARGEST_MIB << 20) {
            throw new IOException("the file is " + (size == 0 ? "empty" : "larger than " + LARGEST_MIB + " MiB"));
        }
        try {
            Properties kept = new Properties();
            kept.load(new StringReader(Files.readString(file)));
            String state = kept.getProperty("state", "");
            StoppedBy by = state.equals(STARTED) ? null : StoppedBy.valueOf(kept.getProperty("stoppedBy", ""));
            String reason = kept.getProperty("reason", "");
            boolean byFleet = kept.containsKey("scope") ? kept.getProperty("scope").strip().equals(Scope.FLEET.name())
                    : StopWording.isOfAllServers(reason);
            return Optional.of(new LeftState(by, Instant.parse(kept.getProperty("since", "")), reason,
                    byFleet && by == StoppedBy.OPERATOR, new LeftState.Message(kept.getProperty("messageId", ""),
                            Boolean.parseBoolean(kept.getProperty("messageRemoved")))));
        } catch (CharacterCodingException | IllegalArgumentException | DateTimeParseException e) {
            throw new IOException("the file is damaged", e);
        } catch (IOException e) {
            throw doesNotOpen(e);
        }
    }

    private long size() throws IOException {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw doesNotOpen(e);
        }
    }

    /** The message becomes a port's reason, so only the log has the cause's text. */
    private static IOException doesNotOpen(IOException cause) {
        return new IOException("the file does not open (" + cause.getClass().getName() + ")", cause);
    }

    @Override
    public synchronized void remember(LeftState left) {
        try {
            write(left);
        } catch (IOException e) {
            log.write(PortMessage.STATE_NOT_KEPT, port, file, e);
        }
    }

    @Override
    public synchronized void clear(LeftState start) throws IOException {
        Files.deleteIfExists(file);
    }

    @Override
    public String toString() {
        return file.toString();
    }

    @Override
    public synchronized void write(LeftState left) throws IOException {
        Properties kept = new Properties();
        kept.setProperty("port", port);
        kept.setProperty("state", left.isStarted() ? STARTED : "STOPPED");
        if (!left.isStarted()) {
            kept.setProperty("stoppedBy", left.by().name());
            kept.setProperty("scope", (left.byFleet() ? Scope.FLEET : Scope.SERVER).name());
        }
        if (!left.message().equals(LeftState.Message.NONE)) {
            kept.setProperty("messageId", left.message().id());
            kept.setProperty("messageRemoved", String.valueOf(left.message().removed()));
        }
        kept.setProperty("since", left.since().toString());
        kept.setProperty("reason", left.reason());
        DurableFiles.createDirectories(file.getParent());
        DurableFiles.write(file, Path.of(file + ".new"), out -> kept.store(
                new OutputStreamWriter(out, StandardCharsets.UTF_8),
                "How the port was left. Delete this file, and the port starts as initialState says."));
    }
}

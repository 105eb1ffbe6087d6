// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr;

import io.github.backstop.formats.text.TextFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The command-line options that describe a queue manager. */
final class QueueManagerOptions {

    @Option(names = "--name", paramLabel = "NAME",
            description = "Queue manager name, up to 48 characters. Required without --developer.")
    private String name;

    @Option(names = "--port", paramLabel = "PORT",
            description = "TCP port; 0 picks a free one. Default: 1414.")
    private int port = 1414;

    @Option(names = "--mqsc", paramLabel = "FILE",
            description = "MQSC script to run at the start. Can be repeated.")
    private List<Path> scripts = new ArrayList<>();

    @Option(names = "--developer",
            description = "Create the DEV.* objects of IBM's developer container; the name defaults to QM1. "
                    + "MQ_APP_PASSWORD and MQ_ADMIN_PASSWORD in the environment create the users app and admin.")
    private boolean developer;

    @Option(names = "--store", paramLabel = "DIR",
            description = "Keep persistent messages, objects and prepared transactions in this directory. Default: "
                    + "keep everything in memory.")
    private Path store;

    @Option(names = "--users", paramLabel = "FILE",
            description = "Users file, with lines from --hash-password. Turns on password and authority checks. Can "
                    + "be repeated.")
    private List<Path> users = new ArrayList<>();

    @Option(names = "--listen", paramLabel = "ADDRESS",
            description = "Address to listen on. Default: 127.0.0.1. Any other needs --users and --key-store, or "
                    + "--insecure.")
    private String listen;

    @Option(names = "--insecure",
            description = "Allow --listen without passwords or TLS.")
    private boolean insecure;

    @Option(names = "--key-store", paramLabel = "FILE",
            description = "PKCS #12 certificate and key for TLS channels. The password is read from "
                    + "BACKSTOP_KEY_STORE_PASSWORD.")
    private Path keyStore;

    @Option(names = "--trust-store", paramLabel = "FILE",
            description = "PKCS #12 certificates for verifying clients. The password is read from "
                    + "BACKSTOP_TRUST_STORE_PASSWORD.")
    private Path trustStore;

    @Option(names = "--sharecnv", paramLabel = "COUNT",
            description = "Conversations per socket. Default: 10.")
    private Integer sharingConversations;

    @Option(names = "--peer-timeout", paramLabel = "SECONDS",
            description = "Disconnect a client that stalls in a call for this long. Default: 30.")
    private Integer peerTimeout;

    @Option(names = "--peer-memory", paramLabel = "MB",
            description = "Memory for partly received messages. Default: a quarter of the heap, at least 101.")
    private Integer peerMemory;

    @Option(names = "--qm-ini", paramLabel = "FILE",
            description = "Read the Broker stanza of a qm.ini, for queued publish/subscribe.")
    private Path qmIni;

    @Option(names = "--broker-retry", paramLabel = "SECONDS",
            description = "Retry interval of queued publish/subscribe, 1 to 86400. Default: 5.")
    private Integer brokerRetry;

    @Option(names = "--was-embedded",
            description = "Emulate the JMS server of WebSphere V5, which moves a message to "
                    + "SYSTEM.DEAD.LETTER.QUEUE at its fifth backout.")
    private boolean embeddedJmsServer;

    @Option(names = "--without-segments",
            description = "Emulate a queue manager without message segmentation, such as on z/OS.")
    private boolean withoutSegments;

    @Option(names = "--variant", paramLabel = "NAME",
            description = "Take the other reading of a behaviour that IBM leaves open: ${COMPLETION-CANDIDATES}. Can "
                    + "be repeated.")
    private List<Variant> variants = new ArrayList<>();

    private interface FileSetting {
        void read(Path file) throws IOException;
    }

    /** Reads the files; a wrong value or file is an {@link IllegalArgumentException} with a one-line message. */
    EmbeddedQueueManager.Builder builder(Map<String, String> environment) {
        if (name == null && !developer) {
            throw new IllegalArgumentException("--name is missing");
        }
        EmbeddedQueueManager.Builder builder = EmbeddedQueueManager.named(name == null ? "QM1" : name).port(port);
        Optional.ofNullable(sharingConversations).ifPresent(builder::sharingConversations);
        Optional.ofNullable(peerTimeout).map(Duration::ofSeconds).ifPresent(builder::peerTimeout);
        Optional.ofNullable(peerMemory).map(megabytes -> megabytes * 1_048_576L).ifPresent(builder::peerMemory);
        Optional.ofNullable(brokerRetry).map(Duration::ofSeconds).ifPresent(builder::brokerRetryInterval);
        Optional.ofNullable(listen).ifPresent(builder::listenOn);
        Optional.ofNullable(store).ifPresent(builder::store);
        if (developer) {
            builder.developerDefaults()
                    .developerPasswords(environment.get("MQ_APP_PASSWORD"), environment.get("MQ_ADMIN_PASSWORD"));
        }
        if (insecure) {
            builder.insecure();
        }
        if (withoutSegments) {
            builder.withoutSegments();
        }
        variants.forEach(builder::variant);
        if (embeddedJmsServer) {
            builder.embeddedJmsServer();
        }
        read("--key-store", keyStore,
                file -> builder.keyStore(file, environment.getOrDefault("BACKSTOP_KEY_STORE_PASSWORD", "")));
        read("--trust-store", trustStore,
                file -> builder.trustStore(file, environment.getOrDefault("BACKSTOP_TRUST_STORE_PASSWORD", "")));
        users.forEach(file -> read("--users", file, builder::users));
        read("--qm-ini", qmIni, file -> brokerStanza(builder, file));
        scripts.forEach(file -> read("--mqsc", file, builder::mqscFile));
        return builder;
    }

    private static void brokerStanza(EmbeddedQueueManager.Builder builder, Path file) throws IOException {
        try {
            builder.brokerStanza(file);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--qm-ini " + file + ": " + e.getMessage(), e);
        }
    }

    private static void read(String option, Path file, FileSetting setting) {
        try {
            if (file != null) {
                setting.read(file);
            }
        } catch (TextFileException e) {
            throw new IllegalArgumentException(option + " " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException(option + " " + file + " cannot be read: "
                    + (Files.notExists(file) ? "no such file" : e), e);
        }
    }
}

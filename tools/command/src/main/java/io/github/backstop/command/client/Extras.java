// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.client;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The distribution's second zip, which has what few users need. */
public final class Extras {
    static final String UNPACK = "unpack backstop-*-extras.zip where you unpacked the main zip";

    private static final String AMS_CONFIGURATION = "MQS_KEYSTORE_CONF";
    private static final String BOUNCY_CASTLE = "org/bouncycastle/jce/provider/BouncyCastleProvider.class";

    private Extras() { }

    static boolean has(Path archive) {
        return String.valueOf(archive.getFileName()).matches("backstop\\.ear|backstop-javax\\.[re]ar");
    }

    /** Returns a warning if IBM's client is set up for Advanced Message Security, and lacks the library for it. */
    public static Optional<String> missingBouncyCastle() {
        if (!usesAdvancedMessageSecurity() || Extras.class.getClassLoader().getResource(BOUNCY_CASTLE) != null) {
            return Optional.empty();
        }
        return Optional.of("Advanced Message Security is configured, but Bouncy Castle is not in lib. "
                + "Protected queues cannot be used. To add it, " + UNPACK + ".");
    }

    /** The places are those of IBM's "Using keystores and certificates with AMS". */
    private static boolean usesAdvancedMessageSecurity() {
        return System.getProperty(AMS_CONFIGURATION) != null || System.getenv(AMS_CONFIGURATION) != null
                || Files.exists(Path.of(System.getProperty("user.home"), ".mqs", "keystore.conf"));
    }
}

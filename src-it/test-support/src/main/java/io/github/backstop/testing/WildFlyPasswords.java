// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** WildFly's add-user hashes a password in Latin-1 if it fits, and the realm then checks it in UTF-8. */
public final class WildFlyPasswords {
    private WildFlyPasswords() {
    }

    /** Replaces the hash that add-user wrote, as the manual says for a password with accents. */
    public static void rehash(Path configuration, String user, String password) {
        Path users = configuration.resolve("application-users.properties");
        try {
            String hash = HexFormat.of().formatHex(MessageDigest.getInstance("MD5")
                    .digest((user + ":ApplicationRealm:" + password).getBytes(StandardCharsets.UTF_8)));
            Files.writeString(users,
                    Files.readString(users).replaceFirst("(?m)(?<=^" + Pattern.quote(user) + "=).*", hash));
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new IllegalStateException("cannot rewrite " + users, e);
        }
    }
}

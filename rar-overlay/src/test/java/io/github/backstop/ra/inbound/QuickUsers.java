// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Lines of a users file with the fewest iterations. With the usual number, a login takes seconds on a busy machine. */
final class QuickUsers {
    private QuickUsers() { }

    static String line(String name, String groups, String password) {
        byte[] salt = new byte[16];
        try {
            byte[] hash = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
                    .generateSecret(new PBEKeySpec(password.toCharArray(), salt, 1000, 256)).getEncoded();
            return name + ":" + groups + ":pbkdf2-sha512$1000$" + Base64.getEncoder().encodeToString(salt) + "$"
                    + Base64.getEncoder().encodeToString(hash);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import java.time.Duration;
import java.time.Instant;

/**
 * The dates of a certificate that a connection may present.
 *
 * @param ofJvm whether the file is the JVM's key store, which its default TLS context reads only once
 */
public record ClientCertificate(String alias, String file, boolean ofJvm, Instant notBefore, Instant notAfter) {

    private static final Duration NOTICE = Duration.ofDays(30);

    public boolean isValid(Instant now) {
        return !now.isBefore(notBefore) && !now.isAfter(notAfter);
    }

    /** Returns whether it is not valid now, or expires within thirty days. */
    public boolean needsRenewal(Instant now) {
        return !isValid(now) || !isValid(now.plus(NOTICE));
    }

    public String describe(Instant now) {
        String name = "the client certificate " + alias + " in " + file;
        if (now.isBefore(notBefore)) {
            return name + " is not valid before " + notBefore;
        } else if (now.isAfter(notAfter)) {
            return name + " expired on " + notAfter;
        }
        return name + (needsRenewal(now) ? " expires on " : " is valid until ") + notAfter;
    }

    public String remedy(Instant now) {
        return (now.isBefore(notBefore) ? "correct this host's clock, or put a valid" : "put a renewed")
                + " certificate in its place in the key store"
                + (ofJvm ? ", and restart the JVM" : ", which needs no restart");
    }
}

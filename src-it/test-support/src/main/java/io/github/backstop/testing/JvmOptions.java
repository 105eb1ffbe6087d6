// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing;

/** Options for the servers and programs that tests start. */
public final class JvmOptions {
    /** For a JVM that does little but start. Only Linux knows the last option. */
    public static final String QUICK_START = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m"
            + " -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages";

    private JvmOptions() { }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * What the copies of an adapter or data source in one JVM know together about a marker. They share no class, and this
 * must outlast each of them but not the JVM, so it is kept in system properties. Other releases read the same names.
 */
final class MarkerUsers {
    private final Properties jvm;
    private final String noCrash;
    /** The property's name is interned, so that it is also a lock that all class loaders share. */
    private final String count;

    MarkerUsers(Path file, Properties jvm) {
        this.jvm = jvm;
        Path name = file.toAbsolutePath().normalize();
        noCrash = "io.github.backstop.marker.noCrash:" + name;
        count = ("io.github.backstop.marker.users:" + name).intern();
    }

    /** Returns whether this JVM has created the file, or has recovered the crash that left it. */
    boolean isNoCrash() {
        return jvm.containsKey(noCrash);
    }

    void noteNoCrash() {
        jvm.setProperty(noCrash, "true");
    }

    void join() {
        add(1);
    }

    void leave() {
        add(-1);
    }

    void leaveAndDeleteIfLast(Path file) throws IOException {
        synchronized (count) {
            if (add(-1) == 0) {
                Files.deleteIfExists(file);
            }
        }
    }

    private int add(int change) {
        synchronized (count) {
            int users = Integer.parseInt(jvm.getProperty(count, "0")) + change;
            jvm.setProperty(count, String.valueOf(users));
            return users;
        }
    }
}

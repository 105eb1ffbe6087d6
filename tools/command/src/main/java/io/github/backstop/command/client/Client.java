// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.client;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** IBM's two clients, recognized by their classes, because IBM's installers and Maven name them differently. */
public enum Client {
    JAKARTA("com.ibm.mq.jakarta.client", "com/ibm/mq/jakarta/jms/MQConnectionFactory.class"),
    JAVAX("com.ibm.mq.allclient", "com/ibm/mq/jms/MQConnectionFactory.class");

    private final String artifact;
    private final String factory;

    Client(String artifact, String factory) {
        this.artifact = artifact;
        this.factory = factory;
    }

    public String artifact() {
        return artifact;
    }

    public boolean isOnClassPath() {
        return Client.class.getClassLoader().getResource(factory) != null;
    }

    /** Reads the jar to its end, which also verifies its checksums, and closes it. */
    static Optional<Client> in(InputStream jar) throws IOException {
        Optional<Client> found = Optional.empty();
        try (ZipInputStream zip = new ZipInputStream(jar)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                for (Client client : values()) {
                    if (entry.getName().equals(client.factory)) {
                        found = Optional.of(client);
                    }
                }
            }
        }
        return found;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.ResourceAdapterArchive;

/** The archive of IBM's adapter, or of the stand-in that has its class and property names. */
public final class IbmAdapterArchive {
    static final String ADAPTER_CLASS = "com.ibm.mq.jakarta.connector.ResourceAdapterImpl";
    private static final String OUTBOUND = "io.github.backstop.ra.outbound.";
    private static final Path TARGET = Path.of(System.getProperty("it.target"));

    private IbmAdapterArchive() { }

    /** Writes the stand-in to target/ibm-stand-in.rar, for a run of {@code -Pibm-adapter} without IBM's file. */
    public static void main(String[] args) {
        standIn();
    }

    static Path original() {
        String real = System.getProperty("ibm.rar");
        return real == null ? standIn() : Path.of(real);
    }

    static Path withListenerPorts() {
        String fromProfile = System.getProperty("ibm.rar.built");
        if (fromProfile != null) {
            return Path.of(fromProfile);
        }
        Path built = TARGET.resolve("ibm-with-ports.rar");
        BuiltSite.build(original(), built);
        return built;
    }

    /** Its inbound half is in the adapter module's tests; for sending it borrows Backstop's connection factory. */
    private static Path standIn() {
        ResourceAdapterArchive archive = new ProviderArchive("ibm-stand-in", ADAPTER_CLASS, Map.of(),
                "com.ibm.mq.jakarta.connector.inbound.ActivationSpecImpl",
                OUTBOUND + "BackstopManagedConnectionFactory",
                List.of("jakarta.jms.ConnectionFactory", OUTBOUND + "BackstopConnectionFactory"),
                List.of("jakarta.jms.Connection", OUTBOUND + "ConnectionHandle"),
                List.of("hostName", "port", "channel", "queueManager", "transportType"), List.of()).from(TARGET);
        archive.merge(Archives.rar(), path -> path.get().endsWith(".jar"));
        archive.addAsLibrary(ShrinkWrap.create(JavaArchive.class, "stand-in.jar")
                .addAsResource(Path.of(System.getProperty("it.stand-in"), "com").toFile(), "com"));
        Path file = TARGET.resolve(archive.getName());
        archive.as(ZipExporter.class).exportTo(file.toFile(), true);
        return file;
    }
}

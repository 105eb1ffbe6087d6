// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.resource.spi.ManagedConnection;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Map;
import javax.security.auth.Subject;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;

/** Requirements of Jakarta Connectors that only a server can observe. */
class ConnectorContractTest extends OutboundFixture {
    @Test
    void aSerializedFactoryKeepsWhatItInheritsFromTheAdapter() throws Exception {
        container.adapter.giveAll(Map.of("sslCipherSuite", "TLS_AES_128_GCM_SHA256", "sslPeerName", "CN=QM1"));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(managed);
            out.writeObject(managed.createConnectionFactory());
        }
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            BackstopManagedConnectionFactory copy = (BackstopManagedConnectionFactory) in.readObject();
            assertThat(copy).isEqualTo(managed);
            assertThat(copy.settings(null, null)).isEqualTo(managed.settings(null, null));
            assertThat(in.readObject()).isInstanceOf(BackstopConnectionFactory.class);
        }
    }

    @Test
    void aConnectionStartsWithTheFactorysLogWriter() throws Exception {
        managed.setLogWriter(new PrintWriter(Writer.nullWriter()));
        send("one");
        assertThat(container.last().getLogWriter()).isSameAs(managed.getLogWriter());
    }

    @Test
    void cleanupCanBeRepeatedAndKeepsTheConnectionAndItsXaResource() throws Exception {
        send("one");
        ManagedConnection connection = container.last();
        XAResource resource = connection.getXAResource();
        connection.cleanup();
        connection.cleanup();
        assertThat(drain()).containsExactly("one");
        assertThat(container.last().getXAResource()).isSameAs(resource);
    }

    @Test
    void recoveryNeedsNoRequestAndFindsAPreparedBranch() throws Exception {
        container.begin();
        send("one");
        container.prepare();
        ManagedConnection recovery = managed.createManagedConnection(new Subject(), null);
        try {
            Xid[] found = recovery.getXAResource().recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
            assertThat(found).hasSize(1);
            assertThatThrownBy(() -> container.last().getXAResource().prepare(found[0])).isInstanceOfSatisfying(
                    XAException.class, refusal -> assertThat(refusal.errorCode).isEqualTo(XAException.XAER_PROTO));
        } finally {
            recovery.destroy();
        }
        container.commit();
        assertThat(drain()).containsExactly("one");
    }
}

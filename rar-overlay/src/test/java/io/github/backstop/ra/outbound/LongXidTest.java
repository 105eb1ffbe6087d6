// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.platform.recovery.RefusedPrepares;
import io.github.backstop.ra.xa.RecoveryGuard;
import jakarta.resource.spi.ManagedConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** XA allows 64 bytes for each part of an Xid. */
@Tag("client")
class LongXidTest extends OutboundFixture {

    @ParameterizedTest
    @CsvSource({"65, 64", "64, 66"})
    void aLongerOneIsRefusedWithThatReasonAndTheConnectionStillWorks(int global, int qualifier) throws Exception {
        ManagedConnection connection = managed.createManagedConnection(null, null);
        try {
            XAResource resource = connection.getXAResource();
            Xid tooLong = new SizedXid(global, qualifier);

            assertThatThrownBy(() -> resource.start(tooLong, XAResource.TMNOFLAGS))
                    .hasMessageContainingAll("too long", "global id of " + global, "qualifier of " + qualifier)
                    .isInstanceOfSatisfying(XAException.class,
                            refusal -> assertThat(refusal.errorCode).isEqualTo(XAException.XAER_INVAL));
            String reason = RefusedPrepares.onThisThread().orElseThrow();
            assertThatThrownBy(() -> RecoveryGuard.SHARED.requireFixed(reason)).hasMessage(reason);
            resource.end(tooLong, XAResource.TMFAIL);
            assertThatThrownBy(() -> resource.prepare(tooLong)).isInstanceOfSatisfying(XAException.class,
                    vote -> assertThat(vote.errorCode).isEqualTo(XAException.XA_RBOTHER));
            assertThatThrownBy(() -> resource.commit(tooLong, true)).isInstanceOfSatisfying(XAException.class,
                    vote -> assertThat(vote.errorCode).isEqualTo(XAException.XA_RBOTHER));
            resource.rollback(tooLong);

            Xid longest = new SizedXid(64, 64);
            resource.start(longest, XAResource.TMNOFLAGS);
            resource.end(longest, XAResource.TMSUCCESS);
            resource.commit(longest, true);
        } finally {
            RefusedPrepares.clear();
            connection.destroy();
        }
    }

    private record SizedXid(int global, int qualifier) implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return new byte[global];
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[qualifier];
        }
    }
}

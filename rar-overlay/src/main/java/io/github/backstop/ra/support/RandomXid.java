// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.support;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import javax.transaction.xa.Xid;

/** Names a branch that the adapter begins and ends itself. It is never prepared, so no recovery meets it. */
public record RandomXid(UUID id) implements Xid {
    private static final int FORMAT = 0x42535450;

    public RandomXid() {
        this(UUID.randomUUID());
    }

    @Override
    public int getFormatId() {
        return FORMAT;
    }

    @Override
    public byte[] getGlobalTransactionId() {
        return id.toString().getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public byte[] getBranchQualifier() {
        return new byte[] {1};
    }
}

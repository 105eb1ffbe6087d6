// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import java.util.Base64;
import java.util.Objects;
import javax.transaction.xa.Xid;

/** An Xid that compares by value. Its two ids are in Base64, and it prints as the gid in pg_prepared_xacts. */
public record BranchId(int format, String transaction, String qualifier) implements Xid {
    public static BranchId of(Xid xid) {
        Base64.Encoder base64 = Base64.getEncoder();
        return new BranchId(xid.getFormatId(), base64.encodeToString(xid.getGlobalTransactionId()),
                base64.encodeToString(Objects.requireNonNullElse(xid.getBranchQualifier(), new byte[0])));
    }

    /** @throws IllegalArgumentException if the text is not the gid of an Xid */
    static BranchId parse(String gid) {
        String[] parts = gid.split("_", -1);
        if (parts.length != 3) {
            throw new IllegalArgumentException("invalid gid " + gid);
        }
        return of(new BranchId(Integer.parseInt(parts[0]), parts[1], parts[2]));
    }

    @Override
    public int getFormatId() {
        return format;
    }

    @Override
    public byte[] getGlobalTransactionId() {
        return Base64.getDecoder().decode(transaction);
    }

    @Override
    public byte[] getBranchQualifier() {
        return Base64.getDecoder().decode(qualifier);
    }

    @Override
    public String toString() {
        return format + "_" + transaction + "_" + qualifier;
    }
}

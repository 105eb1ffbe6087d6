// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** An Xid with value equality: the transaction manager's Xids and the client's are never equal to each other. */
record BranchId(int format, String transaction, String qualifier) implements Xid {
    private static final HexFormat HEX = HexFormat.of();
    private static final Pattern TEXT = Pattern.compile("(-?\\d+):((?:[0-9a-f]{2}){1,64}):((?:[0-9a-f]{2}){0,64})");

    static BranchId of(Xid xid) {
        return new BranchId(xid.getFormatId(), HEX.formatHex(xid.getGlobalTransactionId()),
                HEX.formatHex(xid.getBranchQualifier()));
    }

    static BranchId parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("invalid xid");
        }
        return new BranchId(Integer.parseInt(parts.group(1)), parts.group(2), parts.group(3));
    }

    /** Returns the branches that are prepared at the resource's queue manager. */
    static Set<BranchId> preparedAt(XAResource resource) throws XAException {
        Xid[] found = resource.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
        return found == null ? Set.of() : Arrays.stream(found).map(BranchId::of).collect(Collectors.toSet());
    }

    @Override
    public int getFormatId() {
        return format;
    }

    @Override
    public byte[] getGlobalTransactionId() {
        return HEX.parseHex(transaction);
    }

    @Override
    public byte[] getBranchQualifier() {
        return HEX.parseHex(qualifier);
    }

    @Override
    public String toString() {
        return format + ":" + transaction + ":" + qualifier;
    }
}

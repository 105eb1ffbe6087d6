// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.store;

import java.nio.ByteBuffer;

/**
 * Reuses the journal's direct buffers, and leaves the surplus to the garbage collector. The journal's own pool frees
 * them through {@code sun.misc.Unsafe}, which Netty no longer does on JDK 25. Heap buffers are no alternative: the
 * journal writes those past the channel that {@link GuardedFiles} watches.
 */
final class DirectBuffers {

    private static final int PAGE = 4096;
    private static final byte[] ZEROS = new byte[PAGE];

    private ByteBuffer spare;

    synchronized ByteBuffer borrow(int size, boolean zeroed) {
        ByteBuffer buffer = spare;
        if (buffer == null || buffer.capacity() < size) {
            return ByteBuffer.allocateDirect((size / PAGE + 1) * PAGE).limit(size);
        }
        spare = null;
        buffer.clear();
        for (int at = 0; zeroed && at < size; at += PAGE) {
            buffer.put(at, ZEROS, 0, Math.min(PAGE, size - at));
        }
        return buffer.limit(size);
    }

    synchronized void release(ByteBuffer buffer) {
        if (buffer.isDirect() && !buffer.isReadOnly() && (spare == null || spare.capacity() < buffer.capacity())) {
            spare = buffer;
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import java.io.ByteArrayInputStream;

/** The body of a request that is made without a servlet container. */
final class RequestBody extends ServletInputStream {
    private final ByteArrayInputStream bytes;

    RequestBody(byte[] content) {
        bytes = new ByteArrayInputStream(content);
    }

    @Override
    public int read() {
        return bytes.read();
    }

    @Override
    public boolean isFinished() {
        return bytes.available() == 0;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void setReadListener(ReadListener listener) {
        throw new IllegalStateException("the request is synchronous");
    }
}

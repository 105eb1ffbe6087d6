// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import org.junit.jupiter.api.Tag;

@Tag("console")
class H2MessageWayTest extends MessageWayContract {

    @Override
    Store store() {
        return new H2Store(directory, false);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import org.junit.jupiter.api.Tag;

@Tag(Edition.ON_REQUEST)
class LibertyJavaxApplicationsIT extends LibertyApplicationsIT {
    @Override
    Edition edition() {
        return Edition.JAVAX;
    }
}

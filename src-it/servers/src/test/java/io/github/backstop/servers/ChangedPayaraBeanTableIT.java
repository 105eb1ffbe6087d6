// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("beans")
class ChangedPayaraBeanTableIT {

    @Test
    void sequencesStayExactWithoutAPrivateName() throws Exception {
        BeanTableIT.run(BeanServer.PAYARA_CHANGED, "SEQUENCES", 20);
    }
}

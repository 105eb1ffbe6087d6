// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("beans")
class GlassFishBeanTableIT {

    @Test
    void someSequences() throws Exception {
        BeanTableIT.run(BeanServer.GLASSFISH, "SEQUENCES", 20);
    }
}

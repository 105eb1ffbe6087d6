// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import javax.naming.spi.NamingManager;
import org.junit.jupiter.api.Test;

class BackstopXADataSourceTest {
    private final BackstopXADataSource source = new BackstopXADataSource();

    @Test
    void jndiRestoresItWithItsProperties() throws Exception {
        source.setUrl("jdbc:postgresql://db.example:5433/shop?socketTimeout=60");
        source.setStateDirectory(Path.of("state").toAbsolutePath().toString());

        assertThat(NamingManager.getObjectInstance(source.getReference(), null, null, null))
                .isInstanceOfSatisfying(BackstopXADataSource.class, copy -> {
                    assertThat(copy.getUrl()).isEqualTo(source.getUrl());
                    assertThat(copy.getStateDirectory()).isEqualTo(source.getStateDirectory());
                });
    }

    @Test
    void aRelativeStateDirectoryIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> source.setStateDirectory("state"))
                .withMessage("stateDirectory must be an absolute path, but is state");
    }
}

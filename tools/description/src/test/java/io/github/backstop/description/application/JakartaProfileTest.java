// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.jakarta.jms.MQQueue;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JakartaProfileTest {
    private final JakartaProfile profile = new JakartaProfile();

    @Test
    void everyClassOfIbmsClientGetsTheNameThatItHasInTheJakartaEdition() throws Exception {
        Path client = Path.of(MQQueue.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (ZipFile jar = new ZipFile(client.toFile())) {
            List<String> classes = jar.stream().map(ZipEntry::getName)
                    .filter(name -> name.matches("com/ibm/.*/[A-Z]\\w*\\.class")).toList();

            assertThat(classes).hasSizeGreaterThan(1000).filteredOn(name ->
                    !profile.convert(name.replace("/jakarta/", "/")).equals(name) || !profile.convert(name)
                            .equals(name))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"com.ibm.mq.jms.replyToStyle", "com.ibm.mq.jms.SupportMQExtensions",
        "com.ibm.msg.client.jms.overrideConnectionFactory", "com.ibm.msg.client.commonservices.trace.status"})
    void systemPropertiesKeepTheirNames(String name) {
        assertThat(profile.convert(name)).isEqualTo(name);
    }
}

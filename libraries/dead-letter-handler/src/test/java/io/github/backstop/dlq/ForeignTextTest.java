// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQMessage;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ForeignTextTest {

    private static final String HOSTILE = "a\nSECOND LINE \u001b[31mred \u009b32m Привет 注文 \u202eabc";

    @Test
    void aDumpEscapesFieldsAndBody() {
        MQMessage descriptor = new MQMessage();
        descriptor.characterSet = 1208;
        descriptor.putApplicationName = HOSTILE;
        descriptor.format = "\u001b[31m   ";
        Letter letter = new Letter(descriptor, HOSTILE.getBytes(StandardCharsets.UTF_8), Optional.empty());

        assertThat(String.join(" ", MessageDump.of(letter, 100))).doesNotContainPattern("[\\p{Cc}\\p{Cf}]")
                .contains("PutApplName: a\\nSECOND LINE \\u001b[31mred \\u009b32m Привет 注文 \\u202eabc", "a.SECOND");
    }
}

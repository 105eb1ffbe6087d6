// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SentencesTest {

    @Test
    void eachFurtherClauseIsASentence() {
        assertThat(Sentences.join("", "the queue is full", "", "otherwise, wait", "raise MAXDEPTH"))
                .isEqualTo("the queue is full. Otherwise, wait. Raise MAXDEPTH");
    }

    @ParameterizedTest
    @ValueSource(strings = {"retryFor is low", "backstop doctor prints it", "asadmin enable shop", "qm.ini has it",
        "lp/orders is missing", "jboss-cli.sh --connect", "profile=production avoids it"})
    void aNameKeepsItsCase(String clause) {
        assertThat(Sentences.join("it failed", clause)).isEqualTo("it failed. " + clause);
    }
}

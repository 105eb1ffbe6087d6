// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An erasure finds an event that has no field for its message by the id in its text. */
class SentenceNamesTest {
    private static final String ID = "ID:mq1";

    @ParameterizedTest
    @ValueSource(strings = {"", " failed", ", which", "; cause: X", ": no account", ". No message is delivered", "."})
    void aTextNamesTheMessageWhateverFollowsItsId(String rest) {
        assertThat(Sentence.names("stopped on message " + ID + rest, ID)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-41", ":2", ".example.com-41"})
    void aLongerIdIsAnotherMessages(String rest) {
        assertThat(Sentence.names("stopped on message " + ID + rest, ID)).isFalse();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.message;

import io.github.backstop.common.privacy.Quoting;
import io.github.backstop.common.privacy.Sentence;

/** What was asked for was not done, and nothing was changed; the message says why, and what would help. */
public class MessageRefusedException extends IllegalStateException implements Quoting {
    private static final long serialVersionUID = 1L;

    private final transient Sentence sentence;

    public MessageRefusedException(String message) {
        this(Sentence.of(message));
    }

    public MessageRefusedException(Sentence why) {
        super(why.whole());
        sentence = why;
    }

    /** For what the provider's client has thrown. */
    public static MessageRefusedException byProvider(Exception thrown) {
        return new MessageRefusedException(Sentence.ofException(thrown).between("the provider refused: ", ""));
    }

    @Override
    public Sentence sentence() {
        return sentence;
    }
}

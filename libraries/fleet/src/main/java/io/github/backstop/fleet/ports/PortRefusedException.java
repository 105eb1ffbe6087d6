// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.common.privacy.Quoting;
import io.github.backstop.common.privacy.Sentence;

/** A port did not do what the operator asked; the message is the plain form of the port's own. */
public class PortRefusedException extends RuntimeException implements Quoting {

    private static final long serialVersionUID = 1L;

    private final transient Sentence sentence;

    public PortRefusedException(String message) {
        this(Sentence.of(message));
    }

    public PortRefusedException(Sentence why) {
        this(why, null);
    }

    public PortRefusedException(Throwable cause) {
        this(Quoting.sentenceOf(cause), cause);
    }

    private PortRefusedException(Sentence why, Throwable cause) {
        super(why.plain(), cause);
        sentence = why;
    }

    @Override
    public Sentence sentence() {
        return sentence;
    }
}

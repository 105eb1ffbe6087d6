// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.common.privacy.Quoting;
import io.github.backstop.common.privacy.Sentence;
import java.sql.SQLException;

/** Backstop's own reason why it cannot use the database. Any other SQLException is the driver's. */
final class StoreException extends SQLException implements Quoting {
    private static final long serialVersionUID = 1L;

    private final transient Sentence sentence;

    StoreException(String reason) {
        this(reason, null);
    }

    StoreException(String reason, Throwable cause) {
        this(Sentence.of(reason), cause);
    }

    /** For a sentence that quotes its cause between these words. */
    StoreException(String before, Throwable cause, String after) {
        this(Sentence.ofException(cause).between(before, after), cause);
    }

    private StoreException(Sentence reason, Throwable cause) {
        super(reason.whole(), cause);
        sentence = reason;
    }

    @Override
    public Sentence sentence() {
        return sentence;
    }
}

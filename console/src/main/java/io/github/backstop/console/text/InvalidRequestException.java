// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.text;

/** A parameter is invalid or does not apply. The API answers with 400. */
public final class InvalidRequestException extends IllegalArgumentException implements Wording.Refusal {

    private static final long serialVersionUID = 1L;

    private final Wording wording;

    /** Takes what {@link Wording#of} takes. */
    public InvalidRequestException(String template, Object... values) {
        this(Wording.of(template, values));
    }

    public InvalidRequestException(Wording wording) {
        super(wording.program());
        this.wording = wording;
    }

    @Override
    public Wording wording() {
        return wording;
    }
}

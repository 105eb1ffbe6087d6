// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.text;

/** A request cannot be done as it stands. The API answers with 409. */
public class RefusedRequestException extends IllegalStateException implements Wording.Refusal {

    private static final long serialVersionUID = 1L;

    private final Wording wording;

    /** Takes what {@link Wording#of} takes. */
    public RefusedRequestException(String template, Object... values) {
        this(Wording.of(template, values));
    }

    public RefusedRequestException(Wording wording) {
        super(wording.program());
        this.wording = wording;
    }

    @Override
    public Wording wording() {
        return wording;
    }
}

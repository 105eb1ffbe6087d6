// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.text;

import io.github.backstop.fleet.ports.PortRefusedException;

/** A refusal that names parameters or options, and so has a wording for each audience. The API answers with 409. */
public class RefusedRequestException extends PortRefusedException implements Wording.Refusal {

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

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.corpus;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * One message of the corpus.
 *
 * @param document has the number and an offset all through it, and the customer only at its end
 * @param urgent   a boolean property, if it has properties
 * @param group    its JMSXGroupID; empty for none
 */
public record Order(int number, Envelope envelope, Form form, String document, String customer, boolean urgent,
        String group, Failure failure) {

    public String owner() {
        return envelope.owner();
    }

    public byte[] body() {
        return form.body().write(document, form.codePage().charset());
    }

    /** Returns its MQRFH2 and its body. */
    public byte[] data() {
        return Orders.data(this);
    }

    /** Returns its body as sent, and as a move by IBM's client may have converted it. */
    List<byte[]> bodies() {
        return form.body().isText() ? List.of(body(), form.body().write(document, StandardCharsets.UTF_8))
                : List.of(body());
    }

    public String exceptionText() {
        return failure.text(number, customer);
    }

    /** Leaves out the document, so that a failed assertion can be read. */
    @Override
    public String toString() {
        return "order " + number + " (" + owner() + ", " + customer + ", " + form.body() + ", " + form.codePage()
                + ", header " + form.header() + ", " + data().length + " bytes)";
    }
}

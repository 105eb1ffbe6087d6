// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.corpus;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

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

    /** Returns whether the bytes end with its body, which a move by IBM's client may have converted to UTF-8. */
    public boolean isBodyOf(byte[] data) {
        return endsWith(data, body())
                || (form.body().isText() && endsWith(data, form.body().write(document, StandardCharsets.UTF_8)));
    }

    private static boolean endsWith(byte[] data, byte[] end) {
        return data.length >= end.length
                && Arrays.equals(data, data.length - end.length, data.length, end, 0, end.length);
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

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariantsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            For input string: "12x"                                      | For input string: *
            Index 5 out of bounds for length 3                           | Index * out of bounds for length *
            Duplicate entry 'a b' for key 'PRIMARY'                      | Duplicate entry * for key *
            ORA-00001: unique constraint (SHOP.PK) violated              | *: unique constraint * violated
            DB2 SQL Error: SQLCODE=-803, SQLSTATE=23505                  | * SQL Error: SQLCODE=*, SQLSTATE=*
            can't parse: {"name": "Jo"} at all                           | can't parse: *
            [PAY-409] Order 4711 is already paid                         | * Order * is already paid
            [PAY-503] The provider is unavailable                        | * The provider is unavailable
            no items in [[a, b], [c, [d]]] of [ORD]4711                  | no items in * of *
            bad list [{"tags": ["a"]}, {"name": "Jo"}]                   | bad list *
            cut list [a, [b], c and more                                 | cut list *
            no user jo@example.com in 550e8400-e29b-41d4 12 13           | no user * in *
            """)
    void aPatternHasNoValues(String message, String pattern) {
        assertThat(Variants.of("a.Outer: wrapper\nCaused by: a.Root: " + message + "\n\tat a.B.c(B.java:1)").pattern())
                .isEqualTo(pattern);
    }

    @Test
    void theCodesAreThoseNearestToTheRootCause() {
        assertThat(Variants.of("a.B: x\n\t[error code JMSWMQ2007]\nCaused by: a.C"
                + "\n\t[SQL state 08001, error code -4499]\nCaused by: a.D"))
                .isEqualTo(new Variant("08001", "-4499", ""));
    }

    @Test
    void textsThatAllDifferGiveFewVariantsAndStillKeepTheirCode() {
        Variants variants = new Variants();

        assertThat(IntStream.range(1, 100).mapToObj(i -> variants.bounded(Cause.of("a.B", "", "a.B: " + "x".repeat(i))))
                .distinct()).hasSize(9);
        assertThat(variants.bounded(Cause.of("a.B", "", "a.B: y\n\t[SQL state 23505]")).variant())
                .isEqualTo(new Variant("23505", "", "y"));
    }
}

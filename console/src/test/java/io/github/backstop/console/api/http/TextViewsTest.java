// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextViewsTest {

    @ParameterizedTest
    @CsvSource({"shop.NoStock: sold out, shop.NoStock: sold out", "sold out, shop.NoStock: sold out",
        "shop.NoStock, shop.NoStock", "'', shop.NoStock"})
    void aCauseNamesItsExceptionOnce(String detail, String expected) {
        assertThat(TextViews.cause("shop.NoStock", detail)).isEqualTo(expected);
    }
}

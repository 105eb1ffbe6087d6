// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class IdSearchTest {
    private static final String END = "5f3a9c6701d2e4b0";
    private static final String ID = "ID:414d5120514d31202020202020202020" + END;
    private static final String NAME = ID + "-0123456789ab";

    @Test
    void eachWholeSpellingMeansOneId() {
        assertThat(List.of(ID, ID.substring(3), ID.toUpperCase(Locale.ROOT), NAME, NAME.substring(3), " " + ID + "\n"))
                .allSatisfy(text -> {
                    assertThat(IdSearch.whole(text)).isEqualTo(ID);
                    assertThat(IdSearch.matches(NAME, text)).isTrue();
                    assertThat(IdSearch.matchesEnding(NAME, text)).isFalse();
                });
    }

    @Test
    void theEndThatListsShowFindsAMessage() {
        assertThat(List.of(END, "…" + END, "..." + END, " …" + END.toUpperCase(Locale.ROOT)))
                .allMatch(text -> IdSearch.matches(ID, text) && IdSearch.matches(NAME, text));
        assertThat(IdSearch.matches("ID:shop-40417-1767225600123-1:1:1:1:7", "…600123-1:1:1:1:7")).isTrue();
    }

    @Test
    void otherPartsOfAnIdFindNothing() {
        assertThat(List.of(END.substring(1), "20" + END, "2020202020202020", "414d5120514d3120", "…", "",
                NAME.substring(NAME.length() - 16))).noneMatch(text -> IdSearch.matches(NAME, text));
    }

    @Test
    void theEndOfARequestsIdDoesNotFindItsReplies() {
        assertThat(IdSearch.matchesReference(ID, END)).isFalse();
    }

    @Test
    void anotherProvidersIdKeepsItsCase() {
        assertThat(IdSearch.whole("ID:Shop-1:1 ")).isEqualTo("ID:Shop-1:1");
    }
}

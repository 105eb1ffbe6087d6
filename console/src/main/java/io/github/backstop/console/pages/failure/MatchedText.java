// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.failure;

import io.github.backstop.console.failures.MessageContents;
import io.github.backstop.console.failures.SearchHit;
import io.github.backstop.console.pages.body.BodyView;
import io.github.backstop.console.pages.body.Token;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.pages.port.QueuedMessagePage;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.queues.MessageContent;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The place at which a hit on an input or trash queue has the searched text. It is read as the message's own page
 * reads it, so it is masked and logged alike. A search keeps no body, because other servers get its hits.
 *
 * @param match empty if no place can be shown; {@code before} then says why
 */
public record MatchedText(String before, String match, String after) {
    /** Each is a read of its own. */
    public static final int MOST = 20;
    private static final String AROUND = "(.{0,40})";

    static MatchedText read(SearchHit hit, Visit visit, Ports ports, MessageContents contents) {
        String text = visit.get("text").strip();
        try {
            if (hit.state() == SearchHit.Whereabouts.IN_TRASH) {
                MessageContent deleted = contents.readDeleted(hit.id(), BodyView.PREVIEW_BYTES, visit.requester())
                        .content();
                return of(text, BodyView.of(deleted.bytes(), deleted.isComplete(), deleted.charset(), "text"),
                        deleted.headers());
            }
            QueuedMessagePage waiting = QueuedMessagePage.asText(visit, ports, hit.port(), hit.id());
            return of(text, waiting.body(), waiting.headers());
        } catch (PortRefusedException | NoSuchElementException unread) {
            return new MatchedText("The message cannot be read now.", "", "");
        }
    }

    private static MatchedText of(String text, BodyView body, List<MessageContent.Header> headers) {
        String all = body.tokens().stream().map(Token::text).collect(Collectors.joining()).replaceAll("\\s", " ")
                + headers.stream().map(field -> "\n" + field.name() + ": " + field.value())
                        .collect(Collectors.joining());
        Matcher found = Pattern.compile(AROUND + "(" + Pattern.quote(text) + ")" + AROUND,
                Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE).matcher(all);
        return found.find() ? new MatchedText(found.group(1), found.group(2), found.group(3))
                : new MatchedText("The text is not in what the message's page shows first.", "", "");
    }
}

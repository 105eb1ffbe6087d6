// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.util.List;
import java.util.Optional;

/**
 * One page of a list.
 *
 * @param total    matches on all pages
 * @param offset   matches before this page
 * @param previous cursor; empty on the first page
 * @param next     cursor; empty on the last page
 */
public record MessagePage(List<FailedMessage> messages, long total, long offset, String previous, String next,
        Optional<SearchProgress> search, Freshness freshness) {
}

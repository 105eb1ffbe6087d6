// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.util.List;

/**
 * What a search of all queues has found so far.
 *
 * @param failed the matches on backout and dead-letter queues, and the progress of the whole search
 * @param others the matches on input and trash queues, which no job or export selects
 * @param unread a sentence for each part of those queues that was not searched
 */
public record SearchResult(MessagePage failed, List<SearchHit> others, List<String> unread) {
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.deadletters;

/**
 * What somebody wants done with messages of a queue.
 *
 * @param verb  browse, export, import, copy, move or delete; the port refuses others
 * @param input the request's body: what an export gave
 */
public record QueueWorkWish(String verb, String queue, String target, String messageId, int most, int body,
        String input) { }

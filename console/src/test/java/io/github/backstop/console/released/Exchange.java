// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import java.util.Map;

/** A request to the console, and its answer. */
record Exchange(Request request, Answer answer) {

    /** @param target the path below the console's URL, with the query */
    record Request(String method, String target, String accept, String type, String body) {

        Request to(String other) {
            return new Request(method, other, accept, type, body);
        }
    }

    /** @param headers those that start with X-Backstop- */
    record Answer(int status, Map<String, String> headers, String body) { }
}

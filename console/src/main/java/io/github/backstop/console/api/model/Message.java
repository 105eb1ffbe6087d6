// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.fleet.text.ShortText;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The result of an action, or the reason for a refusal. */
public record Message(@Schema(description = "Text for the user.") String message) {

    public static Message cut(String text) {
        return new Message(ShortText.cut(text));
    }
}

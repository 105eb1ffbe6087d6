// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

/**
 * What a scan looks for. An empty string sets no condition.
 *
 * @param property   {@code name} or {@code name=value}; outside the usr folder the name includes its folder
 * @param body       text in the body
 * @param text       text in an id or a property value
 * @param textInBody whether {@code text} may also be in the body
 */
public record ContentFilter(String property, String body, String text, boolean textInBody) {
    public static final ContentFilter NONE = new ContentFilter("", "", "", false);

    public boolean readsBodies() {
        return !body.isEmpty() || (textInBody && !text.isEmpty());
    }
}

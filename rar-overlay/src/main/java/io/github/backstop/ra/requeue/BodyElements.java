// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import io.github.backstop.formats.NameValue;
import io.github.backstop.formats.NameValueFolder;
import io.github.backstop.requeue.jms.JmsTraits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the body of a map or stream message, which has the syntax of an MQRFH2 folder. */
final class BodyElements {
    /** The client does not escape a name. In its older map format, the name is the element's own. */
    private static final Pattern NAME = Pattern.compile("<elt name=\"([^\"]*)\"");

    private BodyElements() { }

    /** Returns the values as {@link JmsTraits} reads them from a received message. */
    static Map<String, String> of(String body) {
        List<String> names = NAME.matcher(body).results().map(match -> match.group(1)).toList();
        NameValueFolder folder = NameValueFolder.parse(NAME.matcher(body).replaceAll("<elt"));
        Map<String, String> elements = new HashMap<>();
        for (int i = 0; i < folder.values().size(); i++) {
            NameValue element = folder.values().get(i);
            String name = i < names.size() ? names.get(i) : element.name();
            elements.put(folder.name().equals("stream") ? String.valueOf(i) : name, JmsTraits.text(element.value()));
        }
        return elements;
    }
}

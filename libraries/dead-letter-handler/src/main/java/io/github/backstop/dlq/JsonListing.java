// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.json.JSONObject;

/** Writes the result of a queue command as one JSON object, holding one browsed message in memory at a time. */
final class JsonListing {
    private static final String MESSAGE = "message ";
    private static final Pattern FIELD = Pattern.compile(" {2}(\\S+): (.*)\n", Pattern.DOTALL);

    private final PrintStream out;
    private JSONObject message;

    JsonListing(PrintStream out) {
        this.out = out;
    }

    /** Takes one line of the text that browse prints. */
    void add(String line) {
        Matcher field = FIELD.matcher(line);
        if (line.startsWith(MESSAGE)) {
            print(message == null ? "{\"messages\":[" : message + ",");
            message = new JSONObject().put("id", line.substring(MESSAGE.length()).strip())
                    .put("fields", new JSONObject());
        } else if (field.matches()) {
            message.getJSONObject("fields").accumulate(field.group(1), field.group(2));
        } else {
            message.append("dump", line.strip());
        }
    }

    void finish(QueueWork work, int count) {
        if (work.verb() == QueueWork.Verb.BROWSE) {
            print((message == null ? "{\"messages\":[" : message.toString()) + "],");
        } else {
            print("{");
        }
        print("\"queue\":" + JSONObject.quote(work.queue()) + ",\"count\":" + count + "}\n");
    }

    /** JSON is UTF-8 whatever the locale. */
    private void print(String text) {
        out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.json.JSONException;
import org.json.JSONObject;

/** The console's API for a command that reads the answers itself. */
public final class ConsoleRequests {
    private final URI url;
    private final ConsoleClient reads;
    private final ConsoleClient changes;

    /** The console has said no. */
    public static final class DeniedException extends Exception {
        private static final long serialVersionUID = 1L;

        DeniedException(String message) {
            super(message);
        }
    }

    private ConsoleRequests(ConsoleOptions options, ConsoleClient reads) {
        url = options.url();
        this.reads = reads;
        changes = reads.withTimeout(options.timeout(Verb.APPLY));
    }

    /**
     * @param settings the variables of the operator commands, such as {@code BACKSTOP_URL}
     * @param password that of {@code BACKSTOP_USER}; if it is empty, the login is found as for those commands
     */
    public static ConsoleRequests of(Map<String, String> settings, String password) throws DeniedException {
        try {
            ConsoleOptions options = new ConsoleOptions(settings);
            return new ConsoleRequests(options, password.isEmpty() ? options.client(Verb.PORTS, System.console())
                    : options.client(Verb.PORTS, settings.get("BACKSTOP_USER"), () -> password));
        } catch (UsageException unusable) {
            throw new DeniedException("No login to the console: " + unusable.getMessage() + ".");
        }
    }

    /** @throws IOException if no console answers */
    public JSONObject get(String path) throws IOException, InterruptedException, DeniedException {
        try {
            return json(reads.get(path, true), path);
        } catch (IOException | JSONException silent) {
            throw new IOException("No console answers at " + url + ".", silent);
        }
    }

    public void post(String path) throws IOException, InterruptedException, DeniedException {
        try {
            json(changes.post(path, true, "application/x-www-form-urlencoded", new byte[0]), path);
        } catch (IOException | JSONException silent) {
            throw new IOException("No console answers at " + url + ".", silent);
        }
    }

    private JSONObject json(ConsoleAnswer answer, String path) throws IOException, DeniedException {
        String text = answer.text();
        if (answer.status() == 200 || (answer.status() == 503 && path.equals("health"))) {
            return answer.json();
        }
        if (answer.status() == 401) {
            throw new DeniedException("The console at " + url + " refuses the login.");
        }
        if (text.startsWith("{")) {
            throw new DeniedException(answer.json().optString("message"));
        }
        throw new IOException("status " + answer.status());
    }
}

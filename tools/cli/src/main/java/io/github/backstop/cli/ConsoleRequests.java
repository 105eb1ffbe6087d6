// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.json.JSONException;
import org.json.JSONObject;

/** The console's API for a command that reads the answers itself. */
public final class ConsoleRequests {
    private final URI url;
    private final ConsoleClient reads;
    private final ConsoleClient changes;

    /** The console has said no. */
    public static class DeniedException extends Exception {
        private static final long serialVersionUID = 1L;

        DeniedException(String message) {
            super(message);
        }
    }

    /** Repeating the request could lock the account. */
    public static final class LoginRefusedException extends DeniedException {
        private static final long serialVersionUID = 1L;

        LoginRefusedException(URI url) {
            super("The console at " + url + " refuses the login.");
        }
    }

    private ConsoleRequests(URI url, ConsoleClient reads, ConsoleClient changes) {
        this.url = url;
        this.reads = reads;
        this.changes = changes;
    }

    /**
     * @param settings the variables of the operator commands, such as {@code BACKSTOP_URL}
     * @param password that of {@code BACKSTOP_USER}; if it is empty, the login is found as for those commands
     */
    public static ConsoleRequests of(Map<String, String> settings, String password) throws DeniedException {
        try {
            ConsoleOptions options = new ConsoleOptions(settings);
            ConsoleClient reads = password.isEmpty() ? options.client(Verb.PORTS, System.console())
                    : options.client(Verb.PORTS, settings.get("BACKSTOP_USER"), () -> password);
            return new ConsoleRequests(options.url(), reads, reads.withTimeout(options.timeout(Verb.APPLY)));
        } catch (UsageException unusable) {
            throw noLogin(unusable);
        }
    }

    /** As {@link #of}, for work that goes on without a console: it asks for no password, and waits as for a read. */
    public static ConsoleRequests unattended(Map<String, String> settings) throws DeniedException {
        try {
            ConsoleOptions options = new ConsoleOptions(settings);
            ConsoleClient client = options.client(Verb.PORTS, null);
            return new ConsoleRequests(options.url(), client, client);
        } catch (UsageException unusable) {
            throw noLogin(unusable);
        }
    }

    private static DeniedException noLogin(UsageException unusable) {
        return new DeniedException("No login to the console: " + unusable.getMessage() + ".");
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
        post(path, "application/x-www-form-urlencoded", "");
    }

    public void post(String path, String type, String body) throws IOException, InterruptedException, DeniedException {
        try {
            json(changes.post(path, true, type, body.getBytes(StandardCharsets.UTF_8)), path);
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
            throw new LoginRefusedException(url);
        }
        if (text.startsWith("{")) {
            throw new DeniedException(answer.json().optString("message"));
        }
        throw new IOException("status " + answer.status());
    }
}

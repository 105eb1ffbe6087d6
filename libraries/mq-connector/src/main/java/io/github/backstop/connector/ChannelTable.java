// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.json.JSONArray;
import org.json.JSONException;
import org.json.JSONObject;

/**
 * A client channel definition table in JSON, read just far enough to address its entries one by one. IBM's client
 * interprets and validates everything else. It needs org.json for such a table, so that library is always present.
 */
public final class ChannelTable {
    private static final int LARGEST = 16 << 20;
    /** A parser needs about 100 bytes for each, however short its text is. */
    private static final int MOST_STRUCTURES = 500_000;
    /** A parser recurses for each. IBM's schema has fewer than ten. */
    private static final int MOST_LEVELS = 100;
    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(15);
    private static final int DEFAULT_PORT = 1414;
    private static final String CHANNELS = "channel";
    private static final String CLIENT = "clientConnection";
    private static final String ADDRESSES = "connection";
    private static final String QUEUE_MANAGER = "queueManager";
    private static final String UNUSED = "BACKSTOP.UNUSED.ENTRY";

    private final String json;

    /**
     * A client-connection channel.
     *
     * @param index     its position in the table
     * @param addresses each as {@code host(port)}
     * @param preferred whether its affinity is preferred rather than none
     */
    public record Entry(int index, String channel, List<String> addresses, int weight, boolean preferred) { }

    /** A table that must not reach IBM's client, which reads it whole. */
    public static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;

        TooLargeException(String excess) {
            super(excess + ", the limit for a channel table");
        }
    }

    private ChannelTable(String json) {
        this.json = json;
    }

    /**
     * Fetches a table. An exception's message may quote the URL, credentials included.
     *
     * @throws CharacterCodingException if it is binary, or not UTF-8
     */
    public static ChannelTable read(URL url) throws IOException {
        return read(url, FETCH_TIMEOUT);
    }

    /** @param limit for how long the table's server may be silent */
    public static ChannelTable read(URL url, Duration limit) throws IOException {
        URLConnection connection = url.openConnection();
        connection.setConnectTimeout((int) limit.toMillis());
        connection.setReadTimeout((int) limit.toMillis());
        try (InputStream in = connection.getInputStream()) {
            byte[] bytes = in.readNBytes(LARGEST + 1);
            if (bytes.length > LARGEST) {
                throw new TooLargeException("larger than " + (LARGEST >> 20) + " MiB");
            }
            String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (text.indexOf('\0') >= 0) {
                throw new CharacterCodingException();
            }
            if (text.chars().filter(c -> c == '{' || c == '[').count() > MOST_STRUCTURES) {
                throw new TooLargeException("larger than " + MOST_STRUCTURES + " objects and arrays");
            }
            checkDepth(text);
            return new ChannelTable(text);
        }
    }

    private static void checkDepth(String json) throws TooLargeException {
        int depth = 0;
        boolean quoted = false;
        boolean escaped = false;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (quoted) {
                quoted = escaped || c != '"';
                escaped = !escaped && c == '\\';
            } else if (c == '"') {
                quoted = true;
            } else if (c == '{' || c == '[') {
                depth++;
            } else if (c == '}' || c == ']') {
                depth--;
            }
            if (depth > MOST_LEVELS) {
                throw new TooLargeException("nested deeper than " + MOST_LEVELS + " levels");
            }
        }
    }

    /**
     * Returns the entries for a queue manager or a {@code *GROUP}, in the table's order.
     *
     * @throws IOException if the table is malformed
     */
    public List<Entry> entries(String queueManager) throws IOException {
        String wanted = queueManager.replaceFirst("^\\*", "");
        try {
            JSONArray channels = new JSONObject(json).getJSONArray(CHANNELS);
            List<Entry> entries = new ArrayList<>();
            for (int i = 0; i < channels.length(); i++) {
                if (queueManager(channels.getJSONObject(i)).equals(wanted)) {
                    entries.add(entry(i, channels.getJSONObject(i)));
                }
            }
            return entries;
        } catch (JSONException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Whether it is well formed, and none of its channels has a cipher. */
    boolean isClearText() {
        try {
            JSONArray channels = new JSONObject(json).getJSONArray(CHANNELS);
            return IntStream.range(0, channels.length())
                    .mapToObj(i -> channels.getJSONObject(i).optJSONObject("transmissionSecurity", new JSONObject()))
                    .allMatch(security -> security.optString("cipherSpecification").isBlank());
        } catch (JSONException e) {
            return false;
        }
    }

    private static String queueManager(JSONObject channel) {
        return channel.optJSONObject(CLIENT, new JSONObject()).optString(QUEUE_MANAGER).strip();
    }

    private static Entry entry(int index, JSONObject channel) {
        JSONArray connections = channel.getJSONObject(CLIENT).getJSONArray(ADDRESSES);
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < connections.length(); i++) {
            JSONObject connection = connections.getJSONObject(i);
            addresses.add(connection.getString("host") + '(' + connection.optInt("port", DEFAULT_PORT) + ')');
        }
        JSONObject management = channel.optJSONObject("connectionManagement", new JSONObject());
        return new Entry(index, channel.getString("name"), List.copyOf(addresses), management.optInt("clientWeight"),
                !management.optString("affinity").equalsIgnoreCase("none"));
    }

    /**
     * Returns a copy in which the entry's queue manager has one address only. The other entries stay, under another
     * name, so that IBM's client still refuses a table that has a fault anywhere.
     *
     * @param securityExit a class to name in the entry, unless it has a security exit already
     */
    public String narrowedTo(Entry entry, int address, Optional<String> securityExit) {
        JSONObject copy = new JSONObject(json);
        JSONArray channels = copy.getJSONArray(CHANNELS);
        JSONObject chosen = channels.getJSONObject(entry.index());
        for (int i = 0; i < channels.length(); i++) {
            JSONObject channel = channels.getJSONObject(i);
            if (i != entry.index() && queueManager(channel).equalsIgnoreCase(queueManager(chosen))) {
                channel.put(CLIENT, channel.optJSONObject(CLIENT, new JSONObject()).put(QUEUE_MANAGER, UNUSED));
            }
        }
        JSONObject client = chosen.getJSONObject(CLIENT);
        client.put(ADDRESSES, new JSONArray().put(client.getJSONArray(ADDRESSES).get(address)));
        JSONObject exits = chosen.optJSONObject("exits", new JSONObject());
        if (securityExit.isPresent() && exits.optJSONObject("security", new JSONObject()).optString("name").isBlank()) {
            chosen.put("exits", exits.put("security", new JSONObject().put("name", securityExit.get())));
        }
        return copy.toString(2);
    }
}

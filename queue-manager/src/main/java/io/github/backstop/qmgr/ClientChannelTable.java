// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.json.JSONObject;

/**
 * A client channel definition table (CCDT) in JSON: where applications find their queue managers (rule C-41).
 *
 * <p>The trap: {@code AMQCLCHL.TAB} is another format, which IBM's queue managers write and IBM has not published.
 *
 * @param channels several may have one name, and one queueManager
 */
public record ClientChannelTable(List<ClientChannel> channels) {

    private static final String BINARY = ".tab";

    public ClientChannelTable {
        channels = List.copyOf(channels);
    }

    public static ClientChannelTable of(ClientChannel... channels) {
        return new ClientChannelTable(List.of(channels));
    }

    /**
     * Writes the table to a file, over one that is there.
     *
     * @return where it is, for {@code MQConnectionFactory.setCCDTURL}
     * @throws IllegalArgumentException when the file is named as a binary table
     */
    public URL write(Path file) throws IOException {
        if (file.getFileName().toString().toLowerCase(Locale.ROOT).endsWith(BINARY)) {
            throw new IllegalArgumentException(file + ": a table named " + BINARY + " is binary, in IBM's own format; "
                    + "this one is JSON, name it .json");
        }
        Files.writeString(file, json());
        return file.toUri().toURL();
    }

    /** As IBM's clients read it. */
    public String json() {
        return new JSONObject().put("channel", channels.stream().map(ClientChannelTable::json).toList()).toString(2)
                + "\n";
    }

    private static Map<String, Object> json(ClientChannel channel) {
        return Map.of("name", channel.name(), "type", "clientConnection",
                "clientConnection", Map.of("queueManager", channel.queueManager(),
                        "connection", channel.connections().stream().map(ClientChannelTable::connection).toList()),
                "connectionManagement", Map.of("clientWeight", channel.weight(), "affinity", word(channel.affinity()),
                        "defaultReconnect", channel.reconnect() == ClientChannel.Reconnect.QMGR ? "queueManager"
                                : word(channel.reconnect())),
                "transmissionSecurity", Map.of("cipherSpecification", channel.cipherSpec(),
                        "certificatePeerName", channel.peerName()));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static Map<String, Object> connection(String connection) {
        int bracket = connection.indexOf('(');
        return Map.of("host", connection.substring(0, bracket),
                "port", Integer.parseInt(connection.substring(bracket + 1, connection.length() - 1)));
    }
}

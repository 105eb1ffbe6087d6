// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.constants.CMQC;
import com.ibm.mq.exits.MQCD;
import io.github.backstop.common.log.SafeText;
import io.github.backstop.platform.IbmTableParser;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Reads the TLS settings of a channel table, for {@link TlsRefusal}.
 *
 * <p>IBM's client has no option that requires TLS or a peer name of a table, so this reads it with the client's own
 * parser. If that fails, the connection is refused.
 */
final class ChannelTableCheck {
    private ChannelTableCheck() { }

    /** Returns every entry of the queue manager or group, because the client may fail over to any of them. */
    static List<ChannelSecurity> channels(String queueManager, Route.Table table) throws ConnectFailure {
        String name = queueManager.replaceFirst("^\\*", "");
        String shown = ConnectionProperties.CCDT_URL.show(table.url().toString());
        return entries(table).stream()
                .filter(entry -> name.isEmpty() || name.equalsIgnoreCase(text(entry.getQMgrName())))
                .map(entry -> new ChannelSecurity("channel " + text(entry.getChannelName()) + " in table " + shown,
                        text(entry.getSslCipherSpec()), text(entry.getSslPeerName()))).toList();
    }

    /** Returns the quoted names of the table's queue managers and groups, unless it cannot be read. */
    static Optional<List<String>> queueManagers(Route.Table table) {
        try {
            return Optional.of(parse(table).stream().map(entry -> "'" + text(entry.getQMgrName()) + "'").distinct()
                    .sorted().toList());
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            return Optional.empty();
        }
    }

    private static List<MQCD> entries(Route.Table table) throws ConnectFailure {
        try {
            return parse(table);
        } catch (InvocationTargetException e) {
            throw ConnectFailure.ofTable(CMQC.MQRC_CLIENT_CONN_ERROR, table, e.getCause());
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            throw ConnectFailure.ofTable(CMQC.MQRC_CLIENT_CONN_ERROR, table, e);
        }
    }

    private static List<MQCD> parse(Route.Table table) throws ReflectiveOperationException {
        return IbmTableParser.parse(table.url(), MQCD.class);
    }

    private static String text(String padded) {
        return SafeText.line(Objects.requireNonNullElse(padded, "").trim());
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.formats.text.ByteOrderMark;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;

/** Says what is wrong with a channel table that IBM's client has refused, and what to change. */
final class TableFault {
    private static final int FETCH_TIMEOUT_MILLIS = 15_000;
    private static final String JSON_FORMAT_ERROR = "AMQ9695";

    private TableFault() { }

    static boolean isReason(int reason) {
        return reason == CMQC.MQRC_CLIENT_CONN_ERROR || reason == CMQC.MQRC_CERT_LABEL_NOT_ALLOWED;
    }

    /** The result may quote the table's URL with its credentials. */
    static String describe(int reason, Route.Table table, Throwable thrown) {
        if (reason == CMQC.MQRC_CERT_LABEL_NOT_ALLOWED) {
            return "the entry's certificateLabel was refused. Remove it, and choose the client's certificate with "
                    + "sslKeyAlias";
        }
        String causes = LinkedCauses.describe(thrown).replace(table.forClient().toString(), table.url().toString());
        if (causes.startsWith(JSON_FORMAT_ERROR) && hasByteOrderMark(table.url())) {
            return causes + ". The file starts with a byte order mark: save it as UTF-8 without one";
        }
        if (causes.isEmpty() && reason == CMQC.MQRC_CLIENT_CONN_ERROR) {
            return ChannelTableCheck.queueManagers(table).map(names -> "no entry matches queueManager. The table has "
                    + (names.isEmpty() ? "no client-connection channel" : "entries for " + String.join(", ", names)))
                    .orElseGet(() -> ConnectFailure.root(thrown));
        }
        return causes.isEmpty() ? ConnectFailure.root(thrown) : causes;
    }

    private static boolean hasByteOrderMark(URL url) {
        try {
            URLConnection connection = url.openConnection();
            connection.setConnectTimeout(FETCH_TIMEOUT_MILLIS);
            connection.setReadTimeout(FETCH_TIMEOUT_MILLIS);
            try (InputStream in = connection.getInputStream()) {
                return ByteOrderMark.charset(in.readNBytes(ByteOrderMark.LONGEST)).isPresent();
            }
        } catch (IOException goneSince) {
            return false;
        }
    }
}

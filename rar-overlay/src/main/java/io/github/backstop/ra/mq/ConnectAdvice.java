// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.mq;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.ra.config.ConnectionSettings;
import java.util.Optional;

/** The usual causes of a failure to connect, with their remedies. IBM's client has the same words for most of them. */
public final class ConnectAdvice {

    private ConnectAdvice() { }

    public static Optional<String> of(Throwable thrown, ConnectionSettings connection) {
        if (MqFailure.isRefusedLogin(thrown)) {
            return Optional.of("the queue manager refused the login; " + MqFailure.LOGIN_ADVICE);
        } else if (connection.table().isPresent()) {
            return Optional.empty(); // the address and channel below are not in use
        }
        String reached = "the queue manager at " + connection.address();
        return switch (MqFailure.of(thrown).reason()) {
            case CMQC.MQRC_HOST_NOT_AVAILABLE -> Optional.of("nothing answers at " + connection.address()
                    + "; start the queue manager and its listener, or correct the address");
            case CMQC.MQRC_Q_MGR_NAME_ERROR -> Optional.of(reached + " is not " + connection.queueManager()
                    + "; correct queueManager or the address");
            case CMQC.MQRC_UNKNOWN_CHANNEL_NAME -> Optional.of(reached + " has no channel " + connection.channel()
                    + "; define it, or correct the property channel");
            default -> Optional.empty();
        };
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;

/** How a command ended. {@link Main} and {@link QueueCommand} keep the exit codes that they were released with. */
enum CommandResult {
    DONE(0, 0), USAGE(2, 1), REFUSED(1, 2), FAILED(1, 3), NOT_AUTHORIZED(3, 3), UNREACHABLE(4, 3);

    private final int code;
    private final int standaloneCode;

    CommandResult(int code, int standaloneCode) {
        this.code = code;
        this.standaloneCode = standaloneCode;
    }

    static CommandResult of(MQException failure) {
        return switch (failure.getReason()) {
            case CMQC.MQRC_NOT_AUTHORIZED -> NOT_AUTHORIZED;
            case CMQC.MQRC_CONNECTION_BROKEN, CMQC.MQRC_Q_MGR_NOT_AVAILABLE, CMQC.MQRC_HOST_NOT_AVAILABLE,
                    CMQC.MQRC_CHANNEL_NOT_AVAILABLE, CMQC.MQRC_STANDBY_Q_MGR, CMQC.MQRC_Q_MGR_QUIESCING,
                    CMQC.MQRC_Q_MGR_STOPPING -> UNREACHABLE;
            default -> FAILED;
        };
    }

    int code() {
        return code;
    }

    int standaloneCode() {
        return standaloneCode;
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.constants.CMQC;
import com.ibm.mq.constants.CMQXC;
import com.ibm.mq.exits.MQCD;
import com.ibm.mq.exits.MQCSP;
import com.ibm.mq.exits.MQCXP;
import com.ibm.mq.exits.WMQSecurityExit;
import java.nio.ByteBuffer;

/**
 * Sends an authentication token for IBM's base classes, which have no other way. A channel table names an exit by its
 * class, so the token is passed through the connecting thread.
 */
public final class TokenExit implements WMQSecurityExit {
    private static final ThreadLocal<String> OFFERED = new ThreadLocal<>();

    /** Makes the token available to the next connection of this thread. {@link #withdraw} must follow. */
    public static void offer(String token) {
        OFFERED.set(token);
    }

    /** Returns whether the token is still unsent. */
    public static boolean withdraw() {
        boolean unsent = OFFERED.get() != null;
        OFFERED.remove();
        return unsent;
    }

    @Override
    public ByteBuffer channelSecurityExit(MQCXP exit, MQCD channel, ByteBuffer data) {
        if (exit.getExitReason() == CMQXC.MQXR_SEC_PARMS && OFFERED.get() != null) {
            MQCSP parameters = exit.createMQCSP();
            parameters.setVersion(CMQC.MQCSP_VERSION_3);
            parameters.setAuthenticationType(CMQC.MQCSP_AUTH_ID_TOKEN);
            parameters.setToken(OFFERED.get());
            exit.setSecurityParms(parameters);
            OFFERED.remove();
        }
        return data;
    }
}

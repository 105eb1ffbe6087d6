// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.cluster;

import io.github.backstop.common.ServerInstance;
import java.net.InetAddress;
import java.net.UnknownHostException;

/** What operators know this server by. */
public final class MemberName {
    private MemberName() { }

    /** Payara's, WildFly's or Liberty's name of the instance where there is one, host and process. */
    public static String get() {
        String instance = ServerInstance.name(System.getProperties()).orElse("server");
        return instance + " (" + host() + ", process " + ProcessHandle.current().pid() + ")";
    }

    private static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "host without a name";
        }
    }
}

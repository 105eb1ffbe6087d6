// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.mq;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.connector.GivenLogins;
import io.github.backstop.ra.config.ConnectionSettings;
import java.io.File;

/**
 * The password or token file of a JMS connection, as it was when the connection was opened. IBM's client logs in again
 * for each session, with the connection's first secret, so only a new connection gets past a changed one.
 */
public final class SecretFile {
    private final String path;
    private final String password;
    private final Object version;

    /** Create it before connecting. */
    public SecretFile(ConnectionSettings settings) {
        path = settings.options().getOrDefault(ConnectionProperties.PASSWORD_FILE.name(),
                settings.options().getOrDefault(ConnectionProperties.TOKEN_FILE.name(), ""));
        password = settings.password();
        version = version();
    }

    public boolean hasChanged() {
        return !version.equals(version());
    }

    /** Whether the failure may be a refusal of the secret that the file had before. */
    public boolean explains(MqFailure failure) {
        return failure.reason() == CMQC.MQRC_NOT_AUTHORIZED && hasChanged();
    }

    private Object version() {
        return path.isEmpty() ? GivenLogins.find(password)
                : new File(path).lastModified() + "/" + new File(path).length();
    }
}

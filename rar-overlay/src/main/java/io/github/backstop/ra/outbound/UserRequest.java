// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.resource.spi.ConnectionRequestInfo;
import java.util.Objects;

/** The user whom the application names, if any. Never passed as null: Payara refuses that for application sign-on. */
record UserRequest(String userName, String password) implements ConnectionRequestInfo {

    UserRequest {
        userName = Objects.requireNonNullElse(userName, "");
        password = Objects.requireNonNullElse(password, "");
    }

    boolean namesUser() {
        return !userName.isBlank();
    }

    @Override
    public String toString() {
        return "user " + userName;
    }
}

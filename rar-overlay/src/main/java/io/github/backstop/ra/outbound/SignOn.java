// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.security.PasswordCredential;
import java.util.Optional;
import javax.security.auth.Subject;

/** Chooses a connection's user: the container's, then the application's, then the configured one. */
final class SignOn {
    private SignOn() { }

    /** Returns the user that replaces the configured one, if there is any. Connectors 2.1, "Security Contract". */
    static Optional<UserRequest> user(BackstopManagedConnectionFactory factory, Subject subject,
                                      ConnectionRequestInfo request) {
        if (subject != null) {
            // Payara always passes a credential: without a mapping it repeats the pool's properties, even blank ones
            UserRequest ofPool = new UserRequest(factory.getUserName(), factory.getPassword());
            for (PasswordCredential credential : subject.getPrivateCredentials(PasswordCredential.class)) {
                UserRequest user = new UserRequest(credential.getUserName(), new String(credential.getPassword()));
                if (factory.equals(credential.getManagedConnectionFactory()) && user.namesUser()
                        && !user.equals(ofPool)) {
                    return Optional.of(user);
                }
            }
        }
        return request instanceof UserRequest user && user.namesUser() ? Optional.of(user) : Optional.empty();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.ra.config.ConnectionSettings;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.security.PasswordCredential;
import java.util.Optional;
import javax.security.auth.Subject;

/** Chooses a connection's user: the container's, then the application's, then the configured one. */
final class SignOn {
    private SignOn() { }

    /** Returns the user that replaces the configured one, if there is any. Connectors 2.1, "Security Contract". */
    static Optional<UserRequest> user(BackstopManagedConnectionFactory factory, Subject subject,
                                      ConnectionRequestInfo request) throws ResourceException {
        Optional<UserRequest> ofContainer = ofContainer(factory, subject);
        if (ofContainer.isEmpty()) {
            return ofApplication(request);
        }
        // The container's copy of the password, such as WildFly's recovery-password, does not follow the file.
        return hasPasswordFile(factory.configured(), ofContainer.get()) ? Optional.empty() : ofContainer;
    }

    /** Returns whether the user is the application's, whose password no recovery knows. */
    static boolean isApplications(BackstopManagedConnectionFactory factory, Subject subject,
                                  ConnectionRequestInfo request) {
        return ofContainer(factory, subject).isEmpty() && ofApplication(request).isPresent();
    }

    private static boolean hasPasswordFile(ConnectionSettings pool, UserRequest user) {
        return pool.userName().equals(user.userName())
                && !pool.options().getOrDefault(ConnectionProperties.PASSWORD_FILE.name(), "").isEmpty();
    }

    private static Optional<UserRequest> ofContainer(BackstopManagedConnectionFactory factory, Subject subject) {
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
        return Optional.empty();
    }

    private static Optional<UserRequest> ofApplication(ConnectionRequestInfo request) {
        return request instanceof UserRequest user && user.namesUser() ? Optional.of(user) : Optional.empty();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.console.security.LoginSettings.Method;
import io.github.backstop.console.security.oidc.Identity;
import io.github.backstop.console.security.oidc.IdentityProvider;
import io.github.backstop.console.security.oidc.LoginRefusedException;
import io.github.backstop.console.security.oidc.ProviderUnavailableException;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Asks the server or the identity provider who somebody is, and gives that user roles. The container's own forms of
 * login are one to an application, and people and programs need different ones.
 */
record Accounts(LoginSettings settings, Optional<IdentityProvider> provider) {

    boolean allows(Method method) {
        return settings.methods().contains(method);
    }

    Account byPassword(HttpServletRequest request, String user, String password) throws LoginRefusedException {
        require(Method.PASSWORD);
        try {
            if (request.getUserPrincipal() != null) {
                request.logout();
            }
            request.login(user, password);
            try {
                return new Account(ofContainer(request), Method.PASSWORD, user, password, List.of());
            } finally {
                // else the container would remember the user, and vouch for one who has since been removed
                if (allows(Method.CONTAINER)) {
                    request.logout();
                }
            }
        } catch (ServletException unknown) {
            throw new LoginRefusedException("the server does not accept it", unknown);
        }
    }

    /** For a request that has a principal. */
    Caller ofContainer(HttpServletRequest request) throws LoginRefusedException {
        return caller(request.getRemoteUser(), request::isUserInRole, group -> ServerGroups.contain(request, group));
    }

    Account of(Identity identity) throws LoginRefusedException {
        Predicate<String> isMember = identity.groups()::contains;
        return new Account(caller(identity.user(), isMember, isMember), Method.OIDC, identity.subject(),
                identity.refreshToken(), identity.groups());
    }

    /** The servlet API can ask whether a user still exists only with the password. */
    Account again(HttpServletRequest request, Account account)
            throws LoginRefusedException, ProviderUnavailableException {
        require(account.method());
        return account.method() == Method.PASSWORD ? byPassword(request, account.name(), account.secret())
                : of(provider.orElseThrow().refresh(
                        new Identity(account.name(), account.caller().user(), account.groups(), account.secret())));
    }

    private void require(Method method) throws LoginRefusedException {
        if (!allows(method)) {
            throw new LoginRefusedException(LoginSettings.PREFIX + "methods does not allow this kind of login");
        }
    }

    private Caller caller(String user, Predicate<String> isInRole, Predicate<String> isInGroup)
            throws LoginRefusedException {
        PortRoles everywhere = isInRole.test(Caller.OPERATOR_ROLE) ? PortRoles.onAllPorts(true)
                : isInRole.test(Caller.VIEWER_ROLE) ? PortRoles.onAllPorts(false) : PortRoles.NONE;
        PortRoles roles = settings.rolesFile().map(file -> everywhere.and(RolesFile.rolesOf(file, user, isInGroup)))
                .orElse(everywhere);
        if (roles.equals(PortRoles.NONE)) {
            throw new LoginRefusedException("the user " + user + " is neither in the role " + Caller.OPERATOR_ROLE
                    + " nor in " + Caller.VIEWER_ROLE + "; put it into the group of that name"
                    + settings.rolesFile().map(file -> ", or into " + file).orElse(""));
        }
        return new Caller(user, roles);
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.platform.PrivateName;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.Subject;

/**
 * Asks the application server for its current user's groups. The servlet API knows only roles, and only WildFly takes
 * a group that no descriptor names for a role.
 */
final class ServerGroups {

    static final List<String> ROLES = List.of(Caller.OPERATOR_ROLE, Caller.VIEWER_ROLE);
    private static final String POLICY_CONTEXT = "jakarta.security.jacc.PolicyContext";

    private ServerGroups() {
    }

    /** Returns the user's roles in the console and groups: all that the server lists, and those of {@code named}. */
    static List<String> of(HttpServletRequest request, List<String> named) {
        // a group with the name of a role has that role only if the server maps it so
        return Stream.concat(Stream.concat(ROLES.stream(), named.stream()).filter(request::isUserInRole),
                Stream.concat(onPayara().stream(), onLiberty().stream()).filter(group -> !ROLES.contains(group)))
                .distinct().toList();
    }

    /** Payara 7's logout also clears the thread's policy context, and then fails to check the next user's roles. */
    static void forgetUser(HttpServletRequest request) throws ServletException {
        String context;
        try {
            context = policyContext();
        } catch (ReflectiveOperationException noAuthorizationApi) {
            context = null;
        }
        request.logout();
        try {
            if (context != null && policyContext() == null) {
                Class.forName(POLICY_CONTEXT).getMethod("setContextID", String.class).invoke(null, context);
            }
        } catch (ReflectiveOperationException refused) {
            throw new ServletException("cannot restore the policy context", refused);
        }
    }

    /** Returns the current user as Jakarta Authorization has it. */
    static Subject subject() throws ReflectiveOperationException {
        return Class.forName(POLICY_CONTEXT).getMethod("getContext", String.class)
                .invoke(null, "javax.security.auth.Subject.container") instanceof Subject subject ? subject
                : new Subject();
    }

    /** Names the application whose roles this thread checks; null if there is none. */
    static String policyContext() throws ReflectiveOperationException {
        return (String) Class.forName(POLICY_CONTEXT).getMethod("getContextID").invoke(null);
    }

    private static List<String> onPayara() {
        try {
            Class<?> group = PrivateName.PAYARA_GROUP.type();
            return subject().getPrincipals().stream().filter(group::isInstance).map(Principal::getName).toList();
        } catch (ReflectiveOperationException anotherServer) {
            return List.of();
        }
    }

    private static List<String> onLiberty() {
        try {
            Class<?> credential = Class.forName("com.ibm.websphere.security.cred.WSCredential");
            List<String> groups = new ArrayList<>();
            if (Class.forName("com.ibm.websphere.security.auth.WSSubject").getMethod("getCallerSubject")
                    .invoke(null) instanceof Subject subject) {
                for (Object held : subject.getPublicCredentials(credential)) {
                    String prefix = "group:" + credential.getMethod("getRealmName").invoke(held) + "/";
                    ((List<?>) credential.getMethod("getGroupIds").invoke(held)).stream().map(String::valueOf)
                            .filter(id -> id.startsWith(prefix))
                            .forEach(id -> groups.add(id.substring(prefix.length())));
                }
            }
            return List.copyOf(groups);
        } catch (ReflectiveOperationException anotherServer) {
            return List.of();
        }
    }
}

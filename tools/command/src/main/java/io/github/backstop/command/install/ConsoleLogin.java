// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.install;

import io.github.backstop.cli.ConsoleRequests;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerDriver;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Where install watches the ports. BACKSTOP_URL does not count, because it may name another server. */
final class ConsoleLogin {
    private static final String USER = "BACKSTOP_USER";
    private static final String TOKEN = "BACKSTOP_TOKEN_FILE";

    @Option(names = "--url", paramLabel = "URL",
            description = "This server's console. Default: from its configuration.")
    private String url;

    @Option(names = "--user", paramLabel = "NAME",
            description = "An operator of the console. Default: operator, with the file's operatorPassword.")
    private String user;

    @Option(names = "--password-file", paramLabel = "FILE", description = "Its first line is that user's password.")
    private String passwordFile;

    @Option(names = "--token-file", paramLabel = "FILE",
            description = "Its first line is an access token, in place of a user.")
    private String tokenFile;

    /** Refuses at once if there is no login, so that nothing is changed blindly. */
    HttpPortConsole console(ServerDriver driver, String operatorPassword, Map<String, String> environment)
            throws IOException, InterruptedException, RefusedException {
        Map<String, String> settings = new HashMap<>(environment);
        boolean asUser = user != null || passwordFile != null;
        if (asUser && tokenFile != null) {
            throw new RefusedException("Log in either with --token-file or as a user, not both.");
        }
        boolean asOperator = !asUser && tokenFile == null && !operatorPassword.isEmpty();
        if (asOperator || asUser) {
            settings.remove(TOKEN);
        } else if (tokenFile != null) {
            settings.remove(USER);
        }
        Optional.ofNullable(asOperator ? "operator" : user).ifPresent(name -> settings.put(USER, name));
        Optional.ofNullable(tokenFile).ifPresent(file -> settings.put(TOKEN, file));
        Optional.ofNullable(passwordFile).ifPresent(file -> settings.put("BACKSTOP_PASSWORD_FILE", file));
        if (!settings.containsKey(USER) && !settings.containsKey(TOKEN)) {
            throw new RefusedException("install watches the ports in the console, and has no login. Set "
                    + "operatorPassword in the file, or give --user or --token-file.");
        }
        settings.put("BACKSTOP_URL", url != null ? url : driver.console().toString());
        try {
            return new HttpPortConsole(ConsoleRequests.of(settings, asOperator ? operatorPassword : ""));
        } catch (ConsoleRequests.DeniedException unusable) {
            throw new RefusedException(unusable.getMessage());
        }
    }
}

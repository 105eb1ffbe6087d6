// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.console.security.oidc.ProviderSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code backstop.login.*} system properties.
 *
 * @param recheck       how long a login or token counts before it is checked again
 * @param passwordLogin how long a login by password lasts at most
 * @param clearText     whether a password may come from another host without TLS
 */
record LoginSettings(Set<Method> methods, Duration recheck, Duration passwordLogin, Optional<Path> rolesFile,
        TrustedProxies proxies, boolean clearText, Optional<ProviderSettings> provider) {

    /** Who vouches for a user. */
    enum Method { PASSWORD, OIDC, CONTAINER }

    static final String PREFIX = "backstop.login.";
    static final List<String> NAMES = List.of("methods", "recheckSeconds", "passwordLoginSeconds", "rolesFile",
            "trustedProxies", "allowClearText", "oidc.issuer", "oidc.clientId", "oidc.clientSecretFile", "oidc.scopes",
            "oidc.audience", "oidc.userClaim", "oidc.groupsClaim");
    private static final int MAX_SECRET_BYTES = 4096;

    /** Throws IllegalArgumentException for an unknown property, an invalid value, or one that would have no effect. */
    static LoginSettings of(Properties system) {
        List<String> given = system.stringPropertyNames().stream().filter(name -> name.startsWith(PREFIX))
                .map(name -> name.substring(PREFIX.length())).sorted().toList();
        given.stream().filter(name -> !NAMES.contains(name)).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException("unknown property " + PREFIX + name + "; the login's are " + NAMES);
        });
        boolean oidc = given.stream().anyMatch(name -> name.startsWith("oidc."));
        Set<Method> methods = value(system, "methods", LoginSettings::methods)
                .orElse(oidc ? Set.of(Method.PASSWORD, Method.OIDC) : Set.of(Method.PASSWORD));
        if (oidc && !methods.contains(Method.OIDC)) {
            throw new IllegalArgumentException(PREFIX + "oidc.* has no effect unless " + PREFIX + "methods has oidc");
        }
        if (given.contains("passwordLoginSeconds") && !methods.contains(Method.PASSWORD)) {
            throw new IllegalArgumentException(
                    PREFIX + "passwordLoginSeconds has no effect unless " + PREFIX + "methods has password");
        }
        return new LoginSettings(methods,
                value(system, "recheckSeconds", LoginSettings::seconds).orElse(Duration.ofMinutes(1)),
                value(system, "passwordLoginSeconds", LoginSettings::seconds).orElse(StoredLogin.LONGEST),
                value(system, "rolesFile", LoginSettings::rolesFile),
                value(system, "trustedProxies", TrustedProxies::parse).orElse(TrustedProxies.NONE),
                value(system, "allowClearText", LoginSettings::flag).orElse(false),
                methods.contains(Method.OIDC) ? Optional.of(provider(system)) : Optional.empty());
    }

    private static ProviderSettings provider(Properties system) {
        Function<String, String> text = Function.identity();
        URI issuer = value(system, "oidc.issuer", ProviderSettings::issuer).orElseThrow(() -> missing("oidc.issuer"));
        String client = value(system, "oidc.clientId", text).orElseThrow(() -> missing("oidc.clientId"));
        return new ProviderSettings(issuer, client, value(system, "oidc.clientSecretFile", LoginSettings::secret),
                value(system, "oidc.scopes", text).orElse("openid profile"),
                value(system, "oidc.audience", text).orElse(client),
                value(system, "oidc.userClaim", text).orElse("preferred_username"),
                value(system, "oidc.groupsClaim", text).orElse("groups"));
    }

    private static IllegalArgumentException missing(String name) {
        return new IllegalArgumentException(PREFIX + name + " is required for OpenID Connect");
    }

    private static <T> Optional<T> value(Properties system, String name, Function<String, T> parser) {
        Optional<String> text = Optional.ofNullable(system.getProperty(PREFIX + name)).map(String::strip);
        if (text.filter(String::isEmpty).isPresent()) {
            throw new IllegalArgumentException(PREFIX + name + " must be given a value or removed");
        }
        try {
            return text.map(parser);
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(PREFIX + name + "=" + text.orElseThrow() + ": " + invalid.getMessage(),
                    invalid);
        }
    }

    private static Set<Method> methods(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip).map(name -> Stream.of(Method.values())
                .filter(method -> method.name().equals(name.toUpperCase(Locale.ROOT))).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("expected some of password, oidc and container")))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean flag(String text) {
        if (!text.matches("(?i)true|false")) {
            throw new IllegalArgumentException("expected true or false");
        }
        return Boolean.parseBoolean(text);
    }

    private static Duration seconds(String text) {
        long longest = StoredLogin.LONGEST.toSeconds();
        if (!text.matches("[1-9]\\d{0,8}") || Long.parseLong(text) > longest) {
            throw new IllegalArgumentException("expected a number from 1 to " + longest);
        }
        return Duration.ofSeconds(Long.parseLong(text));
    }

    /** A broken file is treated as it is after an edit, so that a restart changes nothing. */
    private static Path rolesFile(String name) {
        try {
            RolesFile.check(Path.of(name));
        } catch (IOException broken) {
            LoginMessage.ROLES_FILE_BROKEN.log(name, broken.getMessage());
        }
        return Path.of(name);
    }

    private static String secret(String file) {
        try {
            String secret = SettingsFile.read(Path.of(file), MAX_SECRET_BYTES, "").strip();
            if (!secret.matches("[ -~]+")) {
                throw new IllegalArgumentException("expected one line of ASCII");
            }
            return secret;
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(unreadable.getMessage(), unreadable);
        }
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import java.util.Map;
import java.util.regex.Pattern;

/** Decides which values of the input are secrets. A wrong yes costs the user only a variable to fill in. */
public final class Secrets {
    /** Stands for the value of a password or another secret. */
    public static final String HIDDEN = "(hidden)";
    /** A token or key is a secret only at the end of a name: tokenEndpointUrl and keyAlias are none. */
    private static final Pattern NAME = Pattern.compile("(?i)passw|passphrase|pwd|secret|sec(urity)?ExitInit"
            + "|(token|credentials?|(api|shared|private|access|account|encryption|signing|license|auth)[._/-]?key)$");
    private static final Pattern ENCODED = Pattern.compile("(?i)\\{(xor|aes|custom)[:}]|^(Bearer|Basic) \\S{12,}+$");
    private static final Pattern URL_LOGIN = Pattern.compile("://([^/?#@\\s]*+|[^/:@\\s]*+:[^@\\s]{0,256}+)@");
    private static final Pattern URL_PARAMETER = Pattern.compile("(?i)[?&;:][\\w.-]{0,32}"
            + "(passw\\w{0,8}|pwd|secret|token|key|sig|signature)=");
    /** A text can hold a password as {@code ;password=x}, or as Oracle's {@code user/x@host}. */
    private static final Pattern IN_TEXT = Pattern.compile("(?i)(passw\\w{0,8}|pwd|secret|token)\\s*=|^jdbc.*[^:]@");

    private Secrets() { }

    /** Judges a setting by its name, and by the forms of a value that nothing else has. */
    public static boolean isSecret(String name, String value) {
        return NAME.matcher(name).find() || ENCODED.matcher(value).find() || isUrlWithSecret(value);
    }

    private static boolean isUrlWithSecret(String value) {
        return value.contains("://") && (URL_LOGIN.matcher(value).find() || URL_PARAMETER.matcher(value).find());
    }

    /** Also searches the value, so it does not suit a selector such as {@code token = 'A'}. */
    public static boolean holdsSecret(String name, String value) {
        return isSecret(name, value) || IN_TEXT.matcher(value).find();
    }

    /** Hides what a resource's variables have brought in, since a variable can hold a whole URL. */
    public static void hideResolved(Map<String, String> values) {
        values.replaceAll((name, value) -> (name.startsWith("driver.") ? holdsSecret("", value) : isSecret("", value))
                ? HIDDEN : value);
    }
}

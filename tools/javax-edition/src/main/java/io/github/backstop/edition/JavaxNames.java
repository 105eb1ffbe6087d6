// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.edition;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Renames Jakarta EE's and IBM's packages to those of Java EE, in sources and descriptors. */
public final class JavaxNames {
    /** Dots may be escaped, as in a regular expression, or be slashes, as in a class file's name. */
    private static final String DOT = "(?:\\\\*\\.|/)";
    private static final Pattern IBM = Pattern.compile("(\\bibm" + DOT + "(?:mq|msg" + DOT + "client))" + DOT
            + "jakarta\\b(?!\\.client\\b)");
    /** Not jakarta.ee, the host of the schemas, and not the middle of a name such as wmq.jakarta.jmsra. */
    private static final Pattern API = Pattern.compile("(?<![\\w.-])jakarta(?=" + DOT + "(?!ee\\b)[a-z])");

    private static final String JAKARTA_SCHEMAS = "https://jakarta.ee/xml/ns/jakartaee";
    private static final Pattern ROOT = Pattern.compile(
            "<(?:\\w+:)?([\\w-]+)\\s[^<>]*" + Pattern.quote(JAKARTA_SCHEMAS) + "[^<>]*>");
    /** Those of Java EE 7, which Java EE 8 reads too. */
    private static final Map<String, String> VERSIONS = Map.of("connector", "1.7", "web-app", "3.1", "beans", "1.1",
            "application", "7", "ejb-jar", "3.2");

    private JavaxNames() { }

    /** Renames in code, strings and comments alike, because some classes are matched by name. */
    public static String inText(String text) {
        return API.matcher(IBM.matcher(text).replaceAll("$1")).replaceAll("javax");
    }

    /** @throws IllegalArgumentException for a kind of Jakarta descriptor whose Java EE version is not known here */
    public static String inDescriptor(String xml) {
        Matcher root = ROOT.matcher(xml);
        if (!root.find()) {
            return inText(xml);
        }
        String version = VERSIONS.get(root.group(1));
        if (version == null) {
            throw new IllegalArgumentException("add the Java EE 7 version of <" + root.group(1) + "> to JavaxNames");
        }
        String tag = root.group().replaceAll("\\s+xsi:schemaLocation=\"[^\"]*\"", "")
                .replace(JAKARTA_SCHEMAS, "http://xmlns.jcp.org/xml/ns/javaee")
                .replace("urn:jboss:jakarta:2.0", "http://www.jboss.com/xml/ns/javaee")
                .replace("urn:resource-adapter-binding:2.0", "urn:resource-adapter-binding")
                .replaceFirst("(?<=\\s)version=\"[^\"]*\"", "version=\"" + version + "\"");
        return inText(xml.substring(0, root.start()) + tag + xml.substring(root.end()));
    }
}

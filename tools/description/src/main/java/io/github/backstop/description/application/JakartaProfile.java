// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.regex.Pattern;
import org.apache.tomcat.jakartaee.EESpecProfile;
import org.apache.tomcat.jakartaee.EESpecProfiles;

/** Renames the Java EE packages, and the packages of IBM's client that differ in its Jakarta edition. */
public final class JakartaProfile implements EESpecProfile {
    /** A class name must follow, because the client's system properties begin alike and keep their names. */
    private static final Pattern IBM = Pattern.compile("(com([./])ibm\\2(?:mq\\2(?=jms)|(?=jms)|msg\\2client\\2"
            + "(?=jms|wmq|provider|services|osgi\\2(?:jms|wmq))))"
            + "(?=(?:[a-z]+\\2){1,5}(?!SupportMQExtensions)[A-Z*])");

    @Override
    public String convert(String text) {
        String converted = EESpecProfiles.EE.convert(text);
        return converted.contains("ibm") ? IBM.matcher(converted).replaceAll("$1jakarta$2") : converted;
    }

    @Override
    public String getSource() {
        return EESpecProfiles.EE.getSource();
    }

    @Override
    public String getTarget() {
        return EESpecProfiles.EE.getTarget();
    }

    @Override
    public Pattern getPattern() {
        return EESpecProfiles.EE.getPattern();
    }
}

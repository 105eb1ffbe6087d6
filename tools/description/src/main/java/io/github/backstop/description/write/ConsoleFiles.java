// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.application.LibertyFeatures;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.plan.Installation;
import java.util.Map;
import java.util.TreeMap;

/**
 * Installs the console on each server. These files stand apart from the scripts, which must also work for those who
 * have copied only the adapter.
 */
public final class ConsoleFiles {
    static final String PAYARA = "payara-console.sh";
    static final String WILDFLY = "wildfly-console.cli";
    static final String LIBERTY = "liberty-console.xml";

    private static final String ROLE = "backstop-operator";

    private ConsoleFiles() { }

    /** Returns the files by name. */
    public static Map<String, String> of(Installation plan) {
        String archive = plan.namespace().adapter().replace(".rar", "-no-rar.ear");
        Map<String, String> files = new TreeMap<>(Map.of(LIBERTY, liberty(plan, archive), WILDFLY,
                "# The console. Then: add-user.sh -a -u operator -p 'choose-a-password' -g " + ROLE
                        + "\ndeploy " + archive + "\n"));
        if (plan.namespace().servers().contains(TargetServer.PAYARA)) {
            files.put(PAYARA, "#!/bin/sh\n# The console. Then: asadmin create-file-user --groups " + ROLE
                    + " operator\nset -e\nasadmin deploy " + archive + "\n");
        }
        return files;
    }

    private static String liberty(Installation plan, String archive) {
        XmlWriter xml = new XmlWriter().open("server").open("featureManager");
        LibertyFeatures.ofConsole(plan.namespace()).forEach(feature -> xml.text("feature", feature));
        xml.close().empty("enterpriseApplication", Map.of("location", "${server.config.dir}/" + archive));
        // With a key store, Liberty would trust no webhook on https. An old Liberty keeps its own trust.
        if (plan.origin().liberty().elements().isEmpty()) {
            xml.empty("ssl", new TreeMap<>(Map.of("id", "defaultSSLConfig", "trustDefaultCerts", "true")));
        }
        // Liberty uses neither of two registries
        if (plan.origin().liberty().elements().stream().anyMatch(element ->
                element.name().matches("\\w+Registry|quickStartSecurity|federatedRepository"))) {
            return "<!-- The console. Put its users into the group " + ROLE + " of your registry. -->\n" + xml.finish();
        }
        xml.open("basicRegistry")
                .empty("user", new TreeMap<>(Map.of("name", "operator", "password", "${OPERATOR_PASSWORD}")))
                .open("group", Map.of("name", ROLE)).empty("member", Map.of("name", "operator")).close().close()
                // an unset variable would be taken literally, as a password that everyone knows
                .empty("variable", new TreeMap<>(Map.of("name", "OPERATOR_PASSWORD", "defaultValue", "")));
        return "<!-- The console. Set OPERATOR_PASSWORD in server.env for its user, operator. -->\n" + xml.finish();
    }
}

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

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

    private static final String ROLE = "backstop-operator";

    private ConsoleFiles() { }

    /** Returns the files by name. */
    public static Map<String, String> of(Installation plan) {
        String archive = plan.namespace().adapter().replace(".rar", "-no-rar.ear");
        Map<String, String> files = new TreeMap<>(Map.of(WILDFLY,
                "# The console. Then: add-user.sh -a -u operator -p 'choose-a-password' -g " + ROLE
                        + "\ndeploy " + archive + "\n"));
        if (plan.namespace().servers().contains(TargetServer.PAYARA)) {
            files.put(PAYARA, "#!/bin/sh\n# The console. Then: asadmin create-file-user --groups " + ROLE
                    + " operator\nset -e\nasadmin deploy " + archive + "\n");
        }
        return files;
    }
}

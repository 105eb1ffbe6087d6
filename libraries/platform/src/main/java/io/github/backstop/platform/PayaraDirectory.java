// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.io.File;
import java.util.Properties;
import java.util.regex.Pattern;

/** Without --rootdir, Payara Micro starts in a new temporary directory each time. Only its name tells. */
public final class PayaraDirectory {
    private static final Pattern OF_MICRO = Pattern.compile("payaramicro-rt\\d+tmp");
    /** An embedded server keeps nothing over a restart. */
    private static final String OF_EMBEDDED = "gfembed";

    private PayaraDirectory() { }

    public static boolean isTemporary(String root) {
        return OF_MICRO.matcher(root).find();
    }

    /** Warns of a directory that lies where Micro's temporary one does, and has another name. */
    static void check(Properties system) {
        String instanceRoot = system.getProperty("com.sun.aas.instanceRoot");
        if (instanceRoot == null) {
            return;
        }
        File root = new File(instanceRoot).getAbsoluteFile();
        if (new File(system.getProperty("java.io.tmpdir", "")).getAbsoluteFile().equals(root.getParentFile())
                && !isTemporary(root.getName()) && !root.getName().startsWith(OF_EMBEDDED)) {
            PlatformMessage.TEMPORARY_DIRECTORY.log(root);
        }
    }
}

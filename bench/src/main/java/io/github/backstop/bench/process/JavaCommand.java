// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts another JVM with the class path of this one. */
public final class JavaCommand {

    private JavaCommand() {
    }

    /** The options that all JVMs of the bench have, up to the main class. */
    public static List<String> of(String heap, Path logs) {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java")
                .toString(), "-Xmx" + heap, "-XX:+UseG1GC",
                "-Dcom.ibm.msg.client.commonservices.log.outputName=" + logs.resolve("mqjms.log"),
                "-Dcom.ibm.msg.client.commonservices.ffst.outputName=" + logs.resolve("FFDC")));
        String more = System.getProperty("bench.jvm", "");
        if (!more.isBlank()) {
            command.addAll(List.of(more.split(" ")));
        }
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        return command;
    }
}

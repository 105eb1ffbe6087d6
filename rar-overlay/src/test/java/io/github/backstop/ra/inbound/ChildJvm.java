// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a class of the tests in a JVM of its own. */
public final class ChildJvm {

    private ChildJvm() { }

    /** @param home takes the child's files: IBM's error reports, and transaction decisions */
    public static ProcessBuilder of(Class<?> main, Path home, List<String> options, String... arguments) {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.add("-Duser.language=" + System.getProperty("user.language"));
        words.addAll(options);
        words.addAll(List.of("-XX:TieredStopAtLevel=1", "-Duser.home=" + home,
                "-Dcom.ibm.msg.client.commonservices.log.status=OFF", "-cp", System.getProperty("java.class.path"),
                main.getName()));
        words.addAll(List.of(arguments));
        return new ProcessBuilder(words).directory(home.toFile()).redirectErrorStream(true);
    }
}

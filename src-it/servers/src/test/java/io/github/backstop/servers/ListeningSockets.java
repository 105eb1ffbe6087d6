// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The TCP listeners and UDP sockets of processes, as lsof reports them. */
final class ListeningSockets {
    private static final Pattern LOOPBACK = Pattern.compile("(127\\.[\\d.]+|\\[::1]|\\[::(ffff:)?127\\.[\\d.]+]):\\d+");

    private ListeningSockets() {
    }

    /** Returns each as address:port. */
    static List<String> of(List<ProcessHandle> processes) {
        String ids = processes.stream().map(process -> String.valueOf(process.pid())).collect(Collectors.joining(","));
        try {
            Process lsof = new ProcessBuilder("lsof", "-nPw", "-Fn", "-a", "-i", "-p", ids)
                    .redirectErrorStream(true).start();
            // "->" marks a connection, and the port "*" a socket that is not bound
            return lsof.inputReader().lines().filter(line -> line.startsWith("n")).map(line -> line.substring(1))
                    .filter(name -> !name.contains("->") && !name.endsWith(":*")).toList();
        } catch (IOException failed) {
            throw new UncheckedIOException("The server tests need lsof on the PATH", failed);
        }
    }

    static boolean isLoopback(String socket) {
        return LOOPBACK.matcher(socket).matches();
    }
}

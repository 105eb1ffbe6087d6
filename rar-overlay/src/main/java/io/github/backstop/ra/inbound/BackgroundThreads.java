// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

/** Threads for calls that a silent network can block for minutes, and that must not use up the server's pool. */
final class BackgroundThreads {

    private BackgroundThreads() { }

    static void start(String purpose, String port, Runnable task) {
        create(purpose, port, task).start();
    }

    static Thread create(String purpose, String port, Runnable task) {
        Thread thread = new Thread(null, task, "backstop-" + purpose + "-" + port, 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(BackgroundThreads.class.getClassLoader());
        return thread;
    }
}

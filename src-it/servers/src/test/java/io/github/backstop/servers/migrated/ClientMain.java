// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.migrated;

import jakarta.annotation.Resource;
import jakarta.jms.Queue;

/** The main class of an application client. */
public final class ClientMain {

    @Resource(name = "injected")
    private static Queue queue;

    private ClientMain() { }

    public static void main(String[] arguments) {
        System.out.println(queue);
    }
}

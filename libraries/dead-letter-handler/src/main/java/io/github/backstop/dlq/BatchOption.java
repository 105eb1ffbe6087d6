// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import picocli.CommandLine.Option;

/** The option of the commands that take messages off a queue. */
final class BatchOption {
    @Option(names = "--batch", description = "Take up to 50 messages in a transaction, which is faster. Use it only "
            + "if no listener port reads the queue, because a failure raises the BackoutCount of all of them.")
    boolean given;
}

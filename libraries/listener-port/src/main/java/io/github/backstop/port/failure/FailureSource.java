// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import java.util.Optional;

/**
 * Where a message failed.
 *
 * @param destination       the queue or topic
 * @param subscriptionQueue of a durable subscription, because servers can have one each under the same port name
 */
public record FailureSource(String destination, Optional<String> subscriptionQueue) { }

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.util.Map;

/**
 * What a port has measured about its deliveries.
 *
 * @param failures  by the class of the root cause
 * @param histogram how many deliveries took at most so many seconds, up to {@code +Inf}
 */
public record DeliveryFigures(Map<String, Long> failures, Map<String, Long> histogram, long totalMicros) {
}

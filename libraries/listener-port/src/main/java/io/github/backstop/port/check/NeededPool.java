// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import java.util.Map;
import java.util.Set;

/**
 * The connection pool through which Payara would recover a queue manager's branches.
 *
 * @param properties those that it would not inherit from the adapter
 * @param secrets    the names of further such properties, whose values must not be printed
 */
public record NeededPool(String queueManager, Map<String, String> properties, Set<String> secrets) { }

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

/**
 * Backstop's console.
 *
 * @param operatorPassword of the user {@code operator}; not set if the team sets up the logins itself
 */
public record Console(String operatorPassword) { }

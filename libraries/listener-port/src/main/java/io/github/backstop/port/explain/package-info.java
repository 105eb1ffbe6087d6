// SPDX-License-Identifier: Apache-2.0
/**
 * What will happen to a message that fails at every delivery, told before it does. The decisions are those of {@code
 * port.verdict}; what IBM's client does is a model of what was seen of it.
 */
package io.github.backstop.port.explain;

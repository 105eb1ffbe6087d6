// SPDX-License-Identifier: Apache-2.0
/** How a port treats failures, decided once from its settings, its consumer and its queue. */
package io.github.backstop.port.verdict;

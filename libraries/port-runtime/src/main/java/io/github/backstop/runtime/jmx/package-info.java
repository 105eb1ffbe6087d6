// SPDX-License-Identifier: Apache-2.0
/** A running port's MXBean. */
package io.github.backstop.runtime.jmx;

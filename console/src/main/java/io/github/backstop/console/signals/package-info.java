// SPDX-License-Identifier: Apache-2.0
/** Health and metrics. */
package io.github.backstop.console.signals;

// SPDX-License-Identifier: Apache-2.0
/** The page that forecasts what happens to a poison message. */
package io.github.backstop.console.explain;

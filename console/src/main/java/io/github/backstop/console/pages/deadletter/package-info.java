// SPDX-License-Identifier: Apache-2.0
/** The pages of dead letters. */
package io.github.backstop.console.pages.deadletter;

// SPDX-License-Identifier: Apache-2.0
/** Applies the administrator's privacy rules to what the console shows. */
package io.github.backstop.console.privacy;

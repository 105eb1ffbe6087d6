// SPDX-License-Identifier: Apache-2.0
/** The {@code backstop} command, which joins all tools under one name. */
package io.github.backstop.command;

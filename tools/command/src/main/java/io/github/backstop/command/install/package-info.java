// SPDX-License-Identifier: Apache-2.0
/** The command {@code install}, which joins the description, a server's driver and the console. */
package io.github.backstop.command.install;

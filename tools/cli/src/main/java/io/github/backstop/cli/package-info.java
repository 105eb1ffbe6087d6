// SPDX-License-Identifier: Apache-2.0
/** The commands that talk to a console. */
package io.github.backstop.cli;

// SPDX-License-Identifier: Apache-2.0
/** Plain text for commands, and the wording of refusals. */
package io.github.backstop.console.text;

// SPDX-License-Identifier: Apache-2.0
/** Log lines with an id, the escaping that keeps foreign text from forging one, and the codes of exceptions. */
package io.github.backstop.common.log;

// SPDX-License-Identifier: Apache-2.0
/** Log lines with an id, and the escaping that keeps foreign text from forging one. */
package io.github.backstop.common.log;

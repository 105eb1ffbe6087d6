// SPDX-License-Identifier: Apache-2.0
/** Escaping of foreign text for logs and terminals. */
package io.github.backstop.port.text;

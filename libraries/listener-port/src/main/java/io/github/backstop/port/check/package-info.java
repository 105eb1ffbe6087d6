// SPDX-License-Identifier: Apache-2.0
/** What is unsafe about a port and its server, and what mends it. */
package io.github.backstop.port.check;

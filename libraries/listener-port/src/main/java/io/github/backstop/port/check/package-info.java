// SPDX-License-Identifier: Apache-2.0
/** Internal: may change in any release. What is unsafe about a port and its server, and what mends it. */
package io.github.backstop.port.check;

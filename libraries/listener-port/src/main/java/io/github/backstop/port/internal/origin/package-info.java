// SPDX-License-Identifier: Apache-2.0
/** Internal: may change in any release. Where a failed message came from. */
package io.github.backstop.port.internal.origin;

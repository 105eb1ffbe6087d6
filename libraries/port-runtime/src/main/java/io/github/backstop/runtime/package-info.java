// SPDX-License-Identifier: Apache-2.0
/** Internal: may change in any release. What a port measures about its deliveries. */
package io.github.backstop.runtime;

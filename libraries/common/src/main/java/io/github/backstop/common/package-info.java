// SPDX-License-Identifier: Apache-2.0
/** Internal: may change in any release. The settings that a server gives the adapter and the console. */
package io.github.backstop.common;

// SPDX-License-Identifier: Apache-2.0
/** Internal: may change in any release. Log lines with an id. */
package io.github.backstop.common.log;

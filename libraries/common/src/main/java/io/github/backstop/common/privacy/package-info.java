// SPDX-License-Identifier: Apache-2.0
/** Internal: may change in any release. The administrator's rules for confidential data. */
package io.github.backstop.common.privacy;

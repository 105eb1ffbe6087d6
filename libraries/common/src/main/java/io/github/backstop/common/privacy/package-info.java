// SPDX-License-Identifier: Apache-2.0
/** The administrator's rules for confidential data, and what a viewer may not read. */
package io.github.backstop.common.privacy;

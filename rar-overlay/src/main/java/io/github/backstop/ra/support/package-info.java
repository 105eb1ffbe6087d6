// SPDX-License-Identifier: Apache-2.0
/** Ids that the adapter makes up. */
package io.github.backstop.ra.support;

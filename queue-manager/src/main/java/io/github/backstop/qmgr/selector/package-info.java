// SPDX-License-Identifier: Apache-2.0
/** Parses and evaluates message selectors. */
package io.github.backstop.qmgr.selector;

// SPDX-License-Identifier: Apache-2.0
/** Polls queue depths, once for all ports that connect alike. */
package io.github.backstop.ra.watch;

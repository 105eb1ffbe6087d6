// SPDX-License-Identifier: Apache-2.0
/** Finishes the transaction branches that a broken connection has interrupted. */
package io.github.backstop.ra.xa;

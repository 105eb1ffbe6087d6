// SPDX-License-Identifier: Apache-2.0
/**
 * Transaction branches: refuses those that the server cannot recover, and finishes those that a broken connection has
 * interrupted.
 */
package io.github.backstop.ra.xa;

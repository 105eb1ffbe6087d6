// SPDX-License-Identifier: Apache-2.0
/**
 * Seeded, realistic messages: large documents that begin alike, of several owners, with ids and exceptions that nearly
 * agree. The package uses nothing of Backstop, so that a test's expected messages and bytes cannot share its faults.
 */
package io.github.backstop.testing.corpus;

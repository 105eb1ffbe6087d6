// SPDX-License-Identifier: Apache-2.0
/** Finds what stands in an application's way on each kind of server. */
package io.github.backstop.description.verdict;

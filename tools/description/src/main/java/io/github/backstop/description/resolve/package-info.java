// SPDX-License-Identifier: Apache-2.0
/** Joins a description with the scan of its archives, which gives all that a server is to have. */
package io.github.backstop.description.resolve;

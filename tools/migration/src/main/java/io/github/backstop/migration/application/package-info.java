// SPDX-License-Identifier: Apache-2.0
/** Reads an application's code and descriptors, and edits other servers' files. */
package io.github.backstop.migration.application;

// SPDX-License-Identifier: Apache-2.0
/** Reads a packed application: its modules, their beans and their bindings. */
package io.github.backstop.description.archive;

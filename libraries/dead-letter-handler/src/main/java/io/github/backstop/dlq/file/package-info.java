// SPDX-License-Identifier: Apache-2.0
/** Reads and writes message files. */
package io.github.backstop.dlq.file;

// SPDX-License-Identifier: Apache-2.0
/** Reads the text files that users write. */
package io.github.backstop.formats.text;

// SPDX-License-Identifier: Apache-2.0
/** Writes a server's native files, its MQSC and its converted applications into a directory. */
package io.github.backstop.description.render;

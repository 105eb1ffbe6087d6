// SPDX-License-Identifier: Apache-2.0
/** How the console reads a whole queue behind a wrapped adapter. */
package io.github.backstop.port.internal.scan;

// SPDX-License-Identifier: Apache-2.0
/** Converts a message's data, headers and properties for the application that puts or gets it. */
package io.github.backstop.qmgr.convert;

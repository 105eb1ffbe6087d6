// SPDX-License-Identifier: Apache-2.0
/** Helpers of the formats that other modules share: code pages, cutting text, and the build's version. */
package io.github.backstop.formats.internal;

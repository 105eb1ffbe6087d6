// SPDX-License-Identifier: Apache-2.0
/** Internal to the build, and free to change: derives the javax edition from the Jakarta archives and their sources. */
package io.github.backstop.edition;

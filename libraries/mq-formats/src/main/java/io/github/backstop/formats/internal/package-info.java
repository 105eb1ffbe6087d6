// SPDX-License-Identifier: Apache-2.0
/** Internal to Backstop; may change in any release. */
package io.github.backstop.formats.internal;

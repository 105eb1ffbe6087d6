// SPDX-License-Identifier: Apache-2.0
/** Internal to Backstop. These classes may change in any release. */
package io.github.backstop.formats.text;

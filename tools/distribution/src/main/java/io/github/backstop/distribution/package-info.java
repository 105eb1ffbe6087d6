// SPDX-License-Identifier: Apache-2.0
/** The build step that writes the distribution. Internal to Backstop, and not shipped. */
package io.github.backstop.distribution;

// SPDX-License-Identifier: Apache-2.0
/**
 * The half of {@link io.github.backstop.port.internal.platform} that needs the Jakarta APIs, which that library must
 * not use. Internal: it may change freely.
 */
package io.github.backstop.ra.internal.platform;

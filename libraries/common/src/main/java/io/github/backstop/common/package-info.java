// SPDX-License-Identifier: Apache-2.0
/**
 * What every part of Backstop needs from its JVM and its server: settings, threads, and the memory of refused logins.
 */
package io.github.backstop.common;

// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.deadletters;

/**
 * Which dead letters somebody wants sent back.
 *
 * @param messageId of a single one, or empty
 * @param most      0: all
 * @param perSecond 0: as fast as it goes
 */
public record RedriveWish(String filter, String messageId, int most, double perSecond, boolean dryRun) { }

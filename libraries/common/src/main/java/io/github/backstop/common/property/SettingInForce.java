// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.property;

/**
 * A setting as operators see it.
 *
 * @param value   as shown to people: a confidential one is hidden
 * @param source  where it came from
 * @param meaning one sentence for the administrator
 * @param unit    of the value, such as "seconds"; or empty
 */
public record SettingInForce(String name, String value, SettingSource source, String meaning, String unit) {
}

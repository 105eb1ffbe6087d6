// SPDX-License-Identifier: Apache-2.0
/** Replaces IBM's adapter by Backstop in a Liberty's or WildFly's own files. */
package io.github.backstop.migration.edit;

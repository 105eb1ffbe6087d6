// SPDX-License-Identifier: Apache-2.0
/** The output directory of a migration, with its report. */
package io.github.backstop.migration.write;

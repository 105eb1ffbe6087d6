// SPDX-License-Identifier: Apache-2.0
/** Internal: text that the report and the terminal share. It may change in any release. */
package io.github.backstop.migration.write.internal;

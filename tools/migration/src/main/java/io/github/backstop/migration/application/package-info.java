// SPDX-License-Identifier: Apache-2.0
/** Internal: what the migration's packages share about an application's code. It may change in any release. */
package io.github.backstop.migration.application;

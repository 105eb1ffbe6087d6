// SPDX-License-Identifier: Apache-2.0
/** An XA data source for PostgreSQL that finishes interrupted transactions. See docs/design/transactions.md. */
package io.github.backstop.postgresql;

// SPDX-License-Identifier: Apache-2.0
/** An XA data source that wraps any driver's and finishes interrupted transactions. See libraries/jdbc/README.md. */
package io.github.backstop.jdbc;

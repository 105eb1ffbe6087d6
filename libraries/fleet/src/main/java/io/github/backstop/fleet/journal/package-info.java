// SPDX-License-Identifier: Apache-2.0
/** The failure journal: its buffer, its database and its queries. See console/README.md. */
package io.github.backstop.fleet.journal;

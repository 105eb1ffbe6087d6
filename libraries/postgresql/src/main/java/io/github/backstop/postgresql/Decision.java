// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

/** The outcome of a branch, and the database and user that can carry it out. */
record Decision(BranchId branch, Outcome outcome, String database, String user) { }

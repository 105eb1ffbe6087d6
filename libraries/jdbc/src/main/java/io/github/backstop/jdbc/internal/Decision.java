// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

/** The outcome of a branch, and the account that can carry it out. */
public record Decision(BranchId branch, Outcome outcome, Account account) { }

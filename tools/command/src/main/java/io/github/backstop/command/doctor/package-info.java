// SPDX-License-Identifier: Apache-2.0
/** Checks a real queue manager for what a port needs. */
package io.github.backstop.command.doctor;

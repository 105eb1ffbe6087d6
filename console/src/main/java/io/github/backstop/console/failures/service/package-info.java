// SPDX-License-Identifier: Apache-2.0
/** Assembles the failed-message services, and runs them for as long as the console is deployed. */
package io.github.backstop.console.failures.service;

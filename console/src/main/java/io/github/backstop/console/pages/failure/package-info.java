// SPDX-License-Identifier: Apache-2.0
/** The pages of failed messages and of jobs. */
package io.github.backstop.console.pages.failure;

// SPDX-License-Identifier: Apache-2.0
/** The pages that belong to no single feature, such as the login and the history. */
package io.github.backstop.console.pages;

// SPDX-License-Identifier: Apache-2.0
/** The overview, and a port's page. */
package io.github.backstop.console.pages.port;

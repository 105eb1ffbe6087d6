// SPDX-License-Identifier: Apache-2.0
/** The REST API's resources. */
package io.github.backstop.console.api;

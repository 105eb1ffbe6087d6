// SPDX-License-Identifier: Apache-2.0
/** The records that the API answers with. */
package io.github.backstop.console.api.model;

// SPDX-License-Identifier: Apache-2.0
/** What all of the API's routes share: parameters, errors, JSON and text. */
package io.github.backstop.console.api.http;

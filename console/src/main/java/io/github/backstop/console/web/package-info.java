// SPDX-License-Identifier: Apache-2.0
/** What pages and API share of a request and its answer. */
package io.github.backstop.console.web;

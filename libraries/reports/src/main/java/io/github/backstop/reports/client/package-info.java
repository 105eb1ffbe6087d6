// SPDX-License-Identifier: Apache-2.0
/** Reads and sends reports with IBM's base Java classes. */
package io.github.backstop.reports.client;

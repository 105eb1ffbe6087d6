// SPDX-License-Identifier: Apache-2.0
/** Tracks sent messages by IBM MQ's reports, whichever client reads them. */
package io.github.backstop.reports;

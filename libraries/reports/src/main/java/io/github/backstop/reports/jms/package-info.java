// SPDX-License-Identifier: Apache-2.0
/** Reads a report from a JMS message. */
package io.github.backstop.reports.jms;

// SPDX-License-Identifier: Apache-2.0
/** The operators' actions on IBM MQ: scanning, reading and moving messages through JMX. */
package io.github.backstop.ra.access;

// SPDX-License-Identifier: Apache-2.0
/** Lets the console scan, read and move messages on IBM MQ through JMX. See console/README.md. */
package io.github.backstop.ra.access;

// SPDX-License-Identifier: Apache-2.0
/** What a port behind IBM's adapter does on its own MQ connection. */
package io.github.backstop.ra.delegate.ibm;

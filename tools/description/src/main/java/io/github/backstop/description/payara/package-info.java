// SPDX-License-Identifier: Apache-2.0
/** Payara's objects, the asadmin commands that create them, and the driver that brings a domain to them. */
package io.github.backstop.description.payara;

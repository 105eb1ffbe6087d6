// SPDX-License-Identifier: Apache-2.0
/** What a port needs where there is no application server: threads, endpoints and a connection's properties. */
package io.github.backstop.ra.host;

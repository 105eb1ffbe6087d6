// SPDX-License-Identifier: Apache-2.0
/** Holds a user whose role differs from port to port to those ports. Pages and the API each say what a route needs. */
package io.github.backstop.console.access;

// SPDX-License-Identifier: Apache-2.0
/** Turns named properties into IBM MQ connections and destinations, for the adapter and the command-line tools. */
package io.github.backstop.connector;

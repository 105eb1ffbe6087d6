// SPDX-License-Identifier: Apache-2.0
/** What the adapter and Backstop's XA data sources share about a server's recovery from a crash. */
package io.github.backstop.platform.recovery;

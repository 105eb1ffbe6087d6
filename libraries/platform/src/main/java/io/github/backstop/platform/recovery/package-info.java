// SPDX-License-Identifier: Apache-2.0
/** Internal: may change in any release. What a port and Backstop's XA data sources tell each other. */
package io.github.backstop.platform.recovery;

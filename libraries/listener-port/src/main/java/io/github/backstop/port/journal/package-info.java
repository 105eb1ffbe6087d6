// SPDX-License-Identifier: Apache-2.0
/** Internal: may change in any release. What adapter and console tell each other about ports that do not run. */
package io.github.backstop.port.journal;

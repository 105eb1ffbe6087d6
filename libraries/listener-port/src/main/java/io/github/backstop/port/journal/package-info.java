// SPDX-License-Identifier: Apache-2.0
/** What a port hands to the journal, and the fleet's stops that it reads from there. */
package io.github.backstop.port.journal;

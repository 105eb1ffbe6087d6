// SPDX-License-Identifier: Apache-2.0
/** What a port is doing. */
package io.github.backstop.port.status;

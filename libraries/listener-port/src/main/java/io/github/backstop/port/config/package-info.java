// SPDX-License-Identifier: Apache-2.0
/** What can be set on a port, and the checked settings that result. */
package io.github.backstop.port.config;

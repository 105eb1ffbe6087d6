// SPDX-License-Identifier: Apache-2.0
/** The IBM MQ authorities that each feature needs, and the commands that grant them. Internal: it may change freely. */
package io.github.backstop.connector.authority;

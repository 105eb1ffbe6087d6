// SPDX-License-Identifier: Apache-2.0
/** The IBM MQ authorities that each feature needs, and the commands that grant them. */
package io.github.backstop.connector.authority;

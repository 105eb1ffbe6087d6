// SPDX-License-Identifier: Apache-2.0
/** Groups failed messages by cause, whether they are retrying or have been moved. */
package io.github.backstop.port.failure;

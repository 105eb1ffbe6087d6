// SPDX-License-Identifier: Apache-2.0
/** Internal: what a port knows of failed messages, and what it decides from that. It may change in any release. */
package io.github.backstop.runtime.retry;

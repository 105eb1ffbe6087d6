// SPDX-License-Identifier: Apache-2.0
/** What many ports, deep queues and long runs cost a server. */
package io.github.backstop.bench.estate;

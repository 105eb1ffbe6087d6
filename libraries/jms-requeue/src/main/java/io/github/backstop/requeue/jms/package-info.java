// SPDX-License-Identifier: Apache-2.0
/** Internal: may change in any release. How the adapter and the interceptor log in to another provider. */
package io.github.backstop.requeue.jms;

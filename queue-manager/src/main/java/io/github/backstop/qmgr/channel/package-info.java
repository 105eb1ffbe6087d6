// SPDX-License-Identifier: Apache-2.0
/** Message channels between queue managers: their two ends, batches and synchronization. */
package io.github.backstop.qmgr.channel;

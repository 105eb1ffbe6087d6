// SPDX-License-Identifier: Apache-2.0
/** Topics, subscriptions, and the distribution of publications. */
package io.github.backstop.qmgr.pubsub;

// SPDX-License-Identifier: Apache-2.0
/** The arguments and results of MQI calls, as the network and the queue manager pass them to each other. */
package io.github.backstop.qmgr.call;

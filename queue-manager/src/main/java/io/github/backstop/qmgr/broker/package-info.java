// SPDX-License-Identifier: Apache-2.0
/** The queued publish/subscribe interface: commands in MQRFH, MQRFH2 and PCF, and their responses. */
package io.github.backstop.qmgr.broker;

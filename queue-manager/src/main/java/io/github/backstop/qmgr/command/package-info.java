// SPDX-License-Identifier: Apache-2.0
/** Parses MQSC and PCF commands, and carries them out. */
package io.github.backstop.qmgr.command;

// SPDX-License-Identifier: Apache-2.0
/** Internal, and free to change: the service behind the operators' MXBeans and commands. */
package io.github.backstop.dlq.internal;

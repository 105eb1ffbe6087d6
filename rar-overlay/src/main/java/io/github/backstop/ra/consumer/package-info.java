// SPDX-License-Identifier: Apache-2.0
/** The three ways to consume from IBM MQ: IBM's connection consumer, Backstop's own, and receiving without ASF. */
package io.github.backstop.ra.consumer;

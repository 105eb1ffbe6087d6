// SPDX-License-Identifier: Apache-2.0
/**
 * The servers that share a PostgreSQL journal, as one system. There is no leader: each console publishes its ports in
 * the database, and carries out the commands that it finds there.
 */
package io.github.backstop.fleet.member;

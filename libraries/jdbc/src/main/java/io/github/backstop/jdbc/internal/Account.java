// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

/**
 * Who can finish a branch. It holds no secret.
 *
 * @param database the name for files and logs
 * @param address  a digest that tells apart two databases that have had that name; empty if the name is the address
 * @param user     some databases let only a branch's owner finish it
 */
public record Account(String database, String address, String user) { }

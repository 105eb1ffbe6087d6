// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.accounts;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

/** Its balance counts the messages whose update was kept. */
@Entity
public class Account {
    @Id
    String id;
    int balance;
    @Version
    int version;

    public void add(int amount) {
        balance += amount;
    }
}

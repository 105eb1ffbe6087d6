// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.golive;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

/** An order's row. Its key is not the order's number, so that a second delivery shows. */
@Entity
public class Booked {
    @Id
    private String id = UUID.randomUUID().toString();
    private int body;

    protected Booked() { }

    Booked(int body) {
        this.body = body;
    }

    int body() {
        return body;
    }
}

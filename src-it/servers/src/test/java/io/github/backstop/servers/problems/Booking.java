// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.problems;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** Cannot be flushed: its customer is missing. */
@Entity
public class Booking {
    @Id
    long id = 1;
    @Column(columnDefinition = "VARCHAR(10) NOT NULL")
    String customer;
}

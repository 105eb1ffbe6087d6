// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc;

import static io.github.backstop.testing.database.Branch.codeOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.platform.recovery.DataSources;
import io.github.backstop.platform.recovery.DatabaseFault;
import io.github.backstop.testing.database.Branch;
import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.DatabaseServer;
import javax.sql.XAConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real database checks a row only at the prepare. MariaDB has no such check. */
@Tag("adapter")
class RefusedPrepareTest extends WrapperFixture {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "DERBY | alter table booking add constraint late check (id <> 'bad') initially deferred",
        "POSTGRESQL | alter table booking add unique (id) initially deferred; insert into booking values ('bad')",
        "POSTGRESQL | create function refuse() returns trigger language plpgsql as $$ begin raise 'no'; end $$;"
                + "create constraint trigger late after insert on booking initially deferred for each row "
                + "when (new.id = 'bad') execute function refuse()"})
    void theConnectionServesTheNextTransaction(DatabaseProduct product, String rule) throws Exception {
        try (DatabaseServer database = product.create()) {
            database.sql("create table booking (id varchar(99))");
            database.sql(rule);
            XAConnection pooled = wrapper(product, database.port(), product.databaseName).getXAConnection();
            long began = System.nanoTime();

            assertThat(codeOf(Branch.insert(pooled, newId(), "bad")::prepare)).isNotZero();
            assertThat(DataSources.failureSince(began)).map(DataSources.Note::fault).contains(DatabaseFault.REFUSED);
            Branch.insert(pooled, newId(), "good").prepared().commit();

            assertThat(database.sql("select id from booking")).contains("good");
            assertThat(files()).isEmpty();
        }
    }
}

-- SPDX-License-Identifier: Apache-2.0
-- A dead letter and a copy behind a wrapped adapter have a new id. Their history goes on under it.
create table if not exists backstop_id_change (
    new_id varchar primary key,
    old_id varchar not null
);
create index if not exists backstop_id_change_old on backstop_id_change (old_id);

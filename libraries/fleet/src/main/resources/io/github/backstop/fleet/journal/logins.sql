-- SPDX-License-Identifier: Apache-2.0
create table if not exists backstop_login (
    id         varchar primary key,
    -- encrypted with a key that only the user's cookie has
    content    varchar not null,
    version    bigint not null,
    expires_at timestamp with time zone not null
);

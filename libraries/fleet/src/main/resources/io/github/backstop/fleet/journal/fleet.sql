-- SPDX-License-Identifier: Apache-2.0
-- A new column belongs in Migrations too, or an existing table will lack it.

-- One row for each run of a console.
create table if not exists backstop_server (
    id         varchar primary key,
    name       varchar not null,
    seen_at    timestamp with time zone not null,
    has_left   boolean not null default false,
    public_key varchar not null default '',
    -- the releases that it runs
    adapter    varchar not null default '',
    console    varchar not null default '',
    client     varchar not null default '',
    -- the branches that its recovery has left
    orphans    varchar not null default ''
);

create table if not exists backstop_port (
    server           varchar not null,
    port             varchar not null,
    application      varchar not null,
    destination      varchar not null,
    state            varchar not null,
    stopped_by       varchar not null,
    label            varchar not null,
    tone             varchar not null,
    summary          varchar not null,
    may_start        boolean not null,
    may_stop         boolean not null,
    reason           varchar not null,
    delivered        bigint not null,
    committed        bigint not null,
    rolled_back      bigint not null,
    moved            bigint not null,
    active_sessions  bigint not null,
    maximum_sessions bigint not null,
    stall            varchar not null default '',
    retrying         bigint not null default 0,
    failing          bigint not null default 0,
    first_move       varchar not null default '',
    -- null from a console up to 0.7.0
    stop_scope       varchar,
    waits_for        varchar,
    cause            varchar,
    -- empty from a console up to 0.8.0
    traits           varchar not null default '',
    fault            varchar not null default '',
    remedy           varchar not null default '',
    -- null from a console up to 0.9.0
    flows            boolean,
    primary key (server, port)
);

-- The queues of a port that a server lacks. It names the server that is to read them. A count of -1 is unknown.
create table if not exists backstop_port_queues (
    port              varchar primary key,
    server            varchar not null,
    asked_at          timestamp with time zone not null default current_timestamp,
    read_at           timestamp with time zone,
    waiting           bigint not null default -1,
    waiting_capped    boolean not null default false,
    backed_out        bigint not null default -1,
    backed_out_capped boolean not null default false,
    dead_lettered     bigint not null default -1,
    oldest            timestamp with time zone,
    cause             varchar not null default '',
    cause_count       bigint not null default 0,
    -- the totals of its backout and dead-letter queues, and the port's own part of them
    queues            varchar not null default '',
    own               varchar not null default ''
);

-- The latest command for each port of each server. Its result is null until the server has carried it out.
create table if not exists backstop_command (
    server        varchar not null,
    port          varchar not null,
    id            varchar not null,
    verb          varchar not null,
    operator_name varchar not null,
    done          boolean not null default false,
    result        varchar,
    -- the parts of the result if it is done; null from a console up to 0.7.0
    label         varchar,
    reason        varchar,
    primary key (server, port)
);

-- Ports that were stopped everywhere, and stay stopped on a server that starts later. The adapter reads it too.
create table if not exists backstop_fleet_stop (
    port          varchar primary key,
    id            varchar not null,
    operator_name varchar not null,
    stopped_at    timestamp with time zone not null default current_timestamp
);

-- A call of a port by a server that lacks it. Request and reply may hold a body, so each is encrypted for its reader.
create table if not exists backstop_call (
    id        varchar primary key,
    server    varchar not null,
    request   varchar not null,
    reply_key varchar not null,
    reply     varchar,
    made_at   timestamp with time zone not null default current_timestamp
);

-- SPDX-License-Identifier: Apache-2.0
create table if not exists backstop_job (
    id              varchar primary key,
    action          varchar not null,
    dry_run         boolean not null,
    operator_name   varchar not null,
    per_second      double precision not null,
    keep_seconds    bigint not null,
    total           integer not null,
    targets         varchar not null,
    -- where the messages failed, and through which ports the job reaches them
    ports           varchar not null,
    actors          varchar not null,
    started_at      timestamp with time zone not null,
    -- who started or last resumed it
    acting_operator varchar not null,
    state           varchar not null default 'RUNNING',
    done            integer not null default 0,
    gone            integer not null default 0,
    refused         integer not null default 0,
    processed       integer not null default 0,
    failed_again    integer not null default 0,
    note            varchar not null default '',
    ended_at        timestamp with time zone,
    kept_until      timestamp with time zone,
    -- items from next_item up to announced_until are in the audit, and may have been touched
    next_item       integer not null default 0,
    announced_until integer not null default 0,
    audit_mark      bigint,
    -- the lease; revision counts its checkpoints, so that a commit whose answer was lost is not repeated
    owner           varchar not null,
    server          varchar not null,
    renewed_at      timestamp with time zone not null default current_timestamp,
    revision        bigint not null default 0,
    cancelled       boolean not null default false
);

create table if not exists backstop_job_item (
    job         varchar not null,
    item        integer not null,
    name        varchar not null,
    message_id  varchar not null,
    fingerprint varchar not null,
    port        varchar not null,
    actor       varchar not null,
    queue_key   varchar not null,
    queue       varchar not null,
    source      varchar not null,
    target      varchar not null,
    refusal     varchar not null,
    outcome     varchar not null default '',
    primary key (job, item)
);

-- The messages that a confirmation page counted, as 8 bytes each.
create table if not exists backstop_plan (
    id       varchar primary key,
    as_of    varchar not null,
    messages bytea not null,
    made_at  timestamp with time zone not null default current_timestamp
);

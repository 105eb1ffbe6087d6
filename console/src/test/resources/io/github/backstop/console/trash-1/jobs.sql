-- SPDX-License-Identifier: Apache-2.0
-- A delete in the first format with marks. Its message is on ORDERS.TRASH with Feedback 943430920. Never edit this.
insert into backstop_job (id, action, exact_action, dry_run, operator_name, acting_operator, per_second, keep_seconds,
    total, seen, targets, ports, actors, started_at, state, done, ended_at, kept_until, undone_by, next_item,
    announced_until, owner, server)
values ('5fe9408e-6475-423b-9abb-676db8ba4a22', 'DELETE', '', false, 'olga', 'olga', 0, 259200, 1, 0, '',
    'LP.ORDERS' || chr(31), 'LP.ORDERS' || chr(31), current_timestamp, 'DONE', 1, current_timestamp,
    current_timestamp + interval '72' hour, '', 1, 1, '', 'one');
insert into backstop_job_item (job, item, name, message_id, fingerprint, port, actor, queue_key, queue, source, target,
    refusal, outcome, descriptor)
values ('5fe9408e-6475-423b-9abb-676db8ba4a22', 0, 'ID:070000000000000000000000000000000000000000000000-0123456789ab',
    'ID:070000000000000000000000000000000000000000000000', '', 'LP.ORDERS', 'LP.ORDERS', 'BOQ QM1 ', 'BOQ', 'BOQ',
    'ORDERS.TRASH', '', 'DONE', '64 6000 65536');

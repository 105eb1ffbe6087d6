-- SPDX-License-Identifier: Apache-2.0
-- A delete with a follow-up: a restore of its first message, which is in doubt. Both messages are on ORDERS.TRASH, with
-- Feedback 943430920 and 943430921. Never edit this.
insert into backstop_job (id, action, exact_action, dry_run, operator_name, acting_operator, per_second, keep_seconds,
    total, seen, targets, ports, actors, started_at, state, done, in_doubt, ended_at, kept_until, next_item,
    announced_until, owner, server)
values ('5fe9408e-6475-423b-9abb-676db8ba4a22', 'DELETE', '', false, 'olga', 'olga', 0, 259200, 2, 0, '',
    'LP.ORDERS' || chr(31), 'LP.ORDERS' || chr(31), current_timestamp, 'DONE', 2, 0, current_timestamp,
    current_timestamp + interval '72' hour, 2, 2, '', 'one'),
    ('0c7d4b1e-2a90-4f53-8e61-9b3f5d7a2c48', 'MOVE', 'UNDO', false, 'olga', 'olga', 0, 0, 1, 0, '1 BOQ' || chr(31),
    'LP.ORDERS' || chr(31), 'LP.ORDERS' || chr(31), current_timestamp, 'DONE', 0, 1, current_timestamp, null, 1, 1, '',
    'one');
insert into backstop_job_item (job, item, name, message_id, fingerprint, port, actor, queue_key, queue, source, target,
    refusal, outcome, descriptor)
values ('5fe9408e-6475-423b-9abb-676db8ba4a22', 0, 'ID:070000000000000000000000000000000000000000000000-0123456789ab',
    'ID:070000000000000000000000000000000000000000000000', '', 'LP.ORDERS', 'LP.ORDERS', 'BOQ QM1 ', 'BOQ', 'BOQ',
    'ORDERS.TRASH', '', 'DONE', '0 -1 0'),
    ('5fe9408e-6475-423b-9abb-676db8ba4a22', 1, 'ID:070000000000000000000000000000000000000000000000-123456789abc',
    'ID:070000000000000000000000000000000000000000000000', '', 'LP.ORDERS', 'LP.ORDERS', 'BOQ QM1 ', 'BOQ', 'BOQ',
    'ORDERS.TRASH', '', 'DONE', '0 -1 0'),
    ('0c7d4b1e-2a90-4f53-8e61-9b3f5d7a2c48', 0, 'ID:070000000000000000000000000000000000000000000000-23456789abcd',
    'ID:070000000000000000000000000000000000000000000000', '', 'LP.ORDERS', 'LP.ORDERS', 'ORDERS.TRASH  ',
    'ORDERS.TRASH', 'ORDERS.TRASH', 'BOQ', '', 'IN_DOUBT', '0 -1 0');
insert into backstop_job_followup (kept_job, job, item)
values ('5fe9408e-6475-423b-9abb-676db8ba4a22', '0c7d4b1e-2a90-4f53-8e61-9b3f5d7a2c48', 0);

-- SPDX-License-Identifier: Apache-2.0
insert into backstop_entry (kind, occurred_at, server, port, code, summary, operator_name, job, message_id, fingerprint, put_time_hash, origin_queue, bean, delivery_count, exception_class, frame, trace, subscription_queue, is_move) values
('FAILURE', timestamp with time zone '2026-01-01 00:00:00+00', 'one', 'LP.ORDERS', 'BSTP0011I', 'java.lang.IllegalStateException: sold out', '', '', 'ID:1', '', '', '', '', 1, '', '', '', '', false),
('MOVE', timestamp with time zone '2026-01-01 00:00:01+00', 'one', 'LP.ORDERS', 'BSTP0759I', 'message ID:1 was found on backout queue BOQ; IBM''s client and other programs do not report their moves', '', '', 'ID:1', '', '', '', '', 0, '', '', '', '', false),
('ACTION', timestamp with time zone '2026-01-01 00:00:02+00', 'one', 'LP.ORDERS', 'BSTP0753I', 'resent from BOQ to ORDERS', 'olga', 'j1', 'ID:1', '', '', '', '', 0, '', '', '', '', true),
('COMMIT', timestamp with time zone '2026-01-01 00:00:03+00', 'one', 'LP.ORDERS', 'BSTP0050I', 'message ID:1 was processed, and its delivery was committed', '', '', 'ID:1', '', '', '', '', 1, '', '', '', '', false);

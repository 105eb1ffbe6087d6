insert into backstop_entry (kind, occurred_at, server, port, code, summary, operator_name, job, message_id, fingerprint, put_time_hash, origin_queue, bean, delivery_count, exception_class, frame, trace) values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17)
insert into backstop_schema values ($1, current_timestamp)
insert into backstop_writer values ($1, 0, current_timestamp) on conflict do nothing
select * from backstop_entry where id in ($1)
select * from backstop_entry where kind = $1 and id < $2 order by kind, id desc limit 1
select * from backstop_entry where kind = $1 and id < $2 order by kind, id desc limit 101
select id, kind, occurred_at, message_id, fingerprint, put_time_hash from backstop_entry where message_id in ($1) limit 5000
select max(version) from backstop_schema
update backstop_entry set queued_at = $1 where id in (3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 15, 17, 19, 21, 23, 25, 28, 29, 31, 34, 35) and (queued_at is null or queued_at < $2)
update backstop_writer set batch = $1, written_at = current_timestamp where id = $2 and batch < $3

create table backstop_id_change (new_id varchar primary key, old_id varchar not null);
create index backstop_id_change_old on backstop_id_change (old_id);
insert into backstop_id_change values ('ID:414d5120514d312020202020202020205f3a9c6701d2e4b2', 'ID:1');

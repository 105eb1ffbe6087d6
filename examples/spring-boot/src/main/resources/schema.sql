-- SPDX-License-Identifier: Apache-2.0
create table if not exists orders (number int primary key, price varchar(20));

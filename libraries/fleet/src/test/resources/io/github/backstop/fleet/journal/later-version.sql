-- SPDX-License-Identifier: Apache-2.0
alter table backstop_entry add column added integer default 7;

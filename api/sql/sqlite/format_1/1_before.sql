-- Converts a database of format 1 (src/network/store/format_1.h), in one transaction. This file puts its rows aside and
-- removes its tables. Then the migrations make the new tables, and 2_after.sql fills them.

CREATE TABLE format_1_circuits AS SELECT * FROM circuits;
CREATE TABLE format_1_tasks AS SELECT * FROM tasks;
CREATE TABLE format_1_inputs AS SELECT * FROM task_inputs;
CREATE TABLE format_1_attempts AS SELECT * FROM attempts;
CREATE TABLE format_1_leadership AS SELECT * FROM leadership;

DROP TABLE attempts;
DROP TABLE task_inputs;
DROP TABLE tasks;
DROP TABLE circuits;
DROP TABLE task_counts;
DROP TABLE leadership;

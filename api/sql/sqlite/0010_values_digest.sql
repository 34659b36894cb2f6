-- Two requests with one idempotency key are the same if their texts or their values are. request_digest is that of the text.

ALTER TABLE tasks ADD COLUMN values_digest TEXT NOT NULL DEFAULT '';

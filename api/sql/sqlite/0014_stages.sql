-- The times that the worker has measured, as JSON (src/network/store/stored_stages.h).
ALTER TABLE attempts ADD COLUMN stages TEXT;

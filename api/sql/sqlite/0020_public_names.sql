-- The names of a registered circuit's public signals, as a list in JSON (src/statement/public_names.h).
ALTER TABLE circuits ADD COLUMN public_names_json TEXT NOT NULL DEFAULT '[]';

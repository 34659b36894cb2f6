-- A registered circuit can have a file with references (docs/decisions/0066-references-of-circuits.md).

ALTER TABLE circuits ADD COLUMN references_digest TEXT NOT NULL DEFAULT '';

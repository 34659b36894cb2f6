-- The proof system of a circuit's key (src/statement/proof_systems.h).
ALTER TABLE circuits ADD COLUMN proof_system TEXT NOT NULL DEFAULT 'groth16';

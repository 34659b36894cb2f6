-- The keys with which a project's circuits neither prove nor verify.

CREATE TABLE revoked_keys (
  project TEXT NOT NULL,
  key_digest TEXT NOT NULL,
  verification_key_json TEXT NOT NULL,
  revoked_at INTEGER NOT NULL,
  PRIMARY KEY (project, key_digest)
) STRICT;

-- Why a version has a bad label.
CREATE TABLE version_flaws (id TEXT PRIMARY KEY, flaw TEXT NOT NULL) STRICT;

-- One key can stand in different files, so verification keys are compared too. Their ends suffice for an index.
CREATE INDEX circuits_by_verifier ON circuits (substr(verification_key_json, -100));

-- A name never moves to a revoked version.
DROP VIEW next_versions;
CREATE VIEW next_versions AS
SELECT c.project, c.circuit_type, min(c.version) AS version FROM live_circuits c
LEFT JOIN circuit_names n USING (project, circuit_type)
LEFT JOIN circuits failed ON failed.project = n.project AND failed.circuit_type = n.circuit_type AND failed.version = n.version
WHERE c.version IS NOT NULL AND c.failure = '' AND c.setup_kind <> 'insecure'
  AND (n.version IS NULL OR failed.failure <> '' AND (c.setup_kind <> 'development' OR failed.setup_kind = 'development'))
  AND NOT EXISTS (SELECT 1 FROM revoked_keys r WHERE r.project = c.project
                  AND (r.key_digest = c.key_digest OR r.verification_key_json = c.verification_key_json))
GROUP BY c.project, c.circuit_type;

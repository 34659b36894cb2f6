"""A cluster with several projects."""

import itertools

from harness.operated import Operated
from tenant import Tenant

NUMBERS = itertools.count(1)


class Shared(Operated):
    def tenant(self, *options, name="", role="admin"):
        """By default, it has a new project."""
        options = options or ("--max-pending", "0")
        key = self.operator("keys", "create", "--project", name or f"p{next(NUMBERS)}", "--role", role, *options)
        tenant = Tenant(self.api.url, key)
        self.addCleanup(tenant.close)
        return tenant

    def tenant_with_vote(self, name=""):
        tenant = self.tenant(name=name)
        tenant.register("vote")
        return tenant

    def copy_circuit(self, project, name, count, memory_bytes=None):
        """Adds the names copy-1, copy-2 and so on, far quicker than registrations."""
        self.sql(f"""
            INSERT INTO circuits SELECT (jsonb_populate_record(c, jsonb_build_object(
              'id', '{project}:copy-' || n || '@1', 'circuit_type', 'copy-' || n,
              'memory_bytes', {memory_bytes or "c.memory_bytes"}))).*
            FROM circuits c, generate_series(1, {count}) n WHERE c.id = '{project}:{name}@1' ON CONFLICT DO NOTHING;
            INSERT INTO circuit_names SELECT '{project}', 'copy-' || n, 1 FROM generate_series(1, {count}) n ON CONFLICT DO NOTHING""")

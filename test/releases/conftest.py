import pytest

pytest.register_assert_rewrite("stored_network")

"""All files of this folder share one cluster."""

import pytest
from drivers import COUNT, PRODUCT
from harness import Cluster, program, run


@pytest.fixture(scope="session")
def api():
    with Cluster() as cluster:
        api = cluster.up()
        for name, files in (("product", PRODUCT), ("count", COUNT)):
            command = ["circuit", "add", name, "--wasm", files["wasm"], "--zkey", files["zkey"]]
            run(program("zkp"), *command, settings={"ZKP_URL": api.url, "ZKP_API_KEY": api.key})
        yield api

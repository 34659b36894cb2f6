"""All files of this folder share one cluster."""

import pytest
from drivers import COMMANDS, COUNT, DATA, INPUTS, PRODUCT, WITNESS, Driver
from faulty_proxy import FaultyProxy
from harness import Cluster, program, run


@pytest.fixture(scope="session")
def api():
    with Cluster() as cluster:
        api = cluster.up()
        for name, files in (("product", PRODUCT), ("count", COUNT)):
            command = ["circuit", "add", name, "--wasm", files["wasm"], "--zkey", files["zkey"]]
            command += ["--sym", DATA / "product.sym"] if name == "product" else []
            run(program("zkp"), *command, settings={"ZKP_URL": api.url, "ZKP_API_KEY": api.key})
        yield api


@pytest.fixture
def proxy(api):
    with FaultyProxy(api.url) as made:
        yield made
        assert made.faults == []


@pytest.fixture(params=COMMANDS)
def drive(request, api, proxy):
    return Driver(request.param, url=proxy.url, api_key=api.key, circuit="product", inputs=INPUTS, witness=WITNESS)


@pytest.fixture
def certificate(tmp_path):
    """The files of a CA, of a certificate for 127.0.0.1 that it has signed, and of that certificate's key."""
    ca, ca_key, *files = (tmp_path / f"{name}.pem" for name in ("ca", "ca-key", "certificate", "key"))
    make = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    run(*make, "-subj", "/CN=ca", "-addext", "keyUsage=keyCertSign", "-out", ca, "-keyout", ca_key)
    run(*make, "-subj", "/CN=localhost", "-CA", ca, "-CAkey", ca_key, "-out", files[0], "-keyout", files[1],
        "-addext", "subjectAltName=IP:127.0.0.1", "-addext", "basicConstraints=CA:false")  # fmt: skip
    return ca, *files


@pytest.fixture
def over_https(api, certificate):
    """The variables with which a program reaches the cluster through HTTPS. CA_FILE is for the program to pass on."""
    with FaultyProxy(api.url, certificate[1:]) as proxy:
        yield {"ZKP_URL": proxy.url, "ZKP_API_KEY": api.key, "CA_FILE": str(certificate[0])}

"""The values of the Helm chart, from the schema with which Helm checks them."""

import yaml

from .network import places
from .routes import Description, words


def chart(tree):
    folder = tree / "deployments/helm/zkp-network"
    yield f"chart {yaml.safe_load((folder / 'Chart.yaml').read_text())['name']}"
    defaults = set(places(yaml.safe_load((folder / "values.yaml").read_text()), "values"))
    schema = Description(folder / "values.schema.json")
    for line in schema.value(schema.variants(schema.api), "values", is_request=True):
        # Users need not set a required value that has a default.
        place, needs, names = line.partition(" needs at most:")
        yield place + needs + words(name for name in names.split() if f"{place}.{name}" not in defaults)

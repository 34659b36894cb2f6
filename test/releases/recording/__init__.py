"""What `record` does with the programs of a release."""

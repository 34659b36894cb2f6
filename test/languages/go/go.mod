module example.test/driver

go 1.27

require github.com/zkp-network/zkp-network/clients/go v0.0.0

replace github.com/zkp-network/zkp-network/clients/go => ../../../clients/go

module github.com/zkp-network/zkp-network/clients/go

go 1.27

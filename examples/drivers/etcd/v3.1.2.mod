module driver

go 1.27

require (
	github.com/coreos/etcd v3.1.2+incompatible
	github.com/golang/protobuf v1.3.5
	golang.org/x/net v0.20.0
)

// Builds the real etcdctl, whose module `go install` rejects. Requires explicit endpoints, because a developer's own cluster may
// listen at the default port.
package main

import (
	"fmt"
	"os"
	"strings"

	"go.etcd.io/etcd/etcdctl/v3/ctlv3"
)

func main() {
	hasEndpoints := os.Getenv("ETCDCTL_ENDPOINTS") != ""
	for _, arg := range os.Args[1:] {
		hasEndpoints = hasEndpoints || strings.HasPrefix(arg, "--endpoints") || arg == "version"
	}
	if !hasEndpoints {
		fmt.Fprintln(os.Stderr, "ETCDCTL_ENDPOINTS is not set")
		os.Exit(2)
	}
	ctlv3.MustStart()
}

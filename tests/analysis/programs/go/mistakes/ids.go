package main

import (
	"math/rand"

	"example.com/programs/node"
)

// An id is 31 random bits, too few for tens of thousands of requests.
func idsShortRandom() {
	node.Handle("generate", func(m node.Message) node.Fields { return node.Fields{"id": rand.Int31()} })
}

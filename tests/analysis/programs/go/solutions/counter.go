package main

import (
	"math/rand"

	"example.com/programs/node"
)

// Challenge 4. A read of seq-kv may be stale, unless the reader has just written something new.
func counter(writesBeforeReading bool) {
	read := func() int {
		reply, _ := node.Call("seq-kv", node.Fields{"type": "read", "key": "sum"})
		return reply.Body.Value
	}
	node.Handle("add", func(m node.Message) node.Fields {
		for {
			sum := read()
			cas := node.Fields{"type": "cas", "key": "sum", "from": sum, "to": sum + m.Body.Delta, "create_if_not_exists": true}
			if _, ok := node.Call("seq-kv", cas); ok {
				return node.Fields{}
			}
		}
	})
	node.Handle("read", func(node.Message) node.Fields {
		if writesBeforeReading {
			node.Call("seq-kv", node.Fields{"type": "write", "key": node.ID, "value": rand.Int31()})
		}
		return node.Fields{"value": read()}
	})
}

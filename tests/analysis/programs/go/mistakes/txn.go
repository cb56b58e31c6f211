package main

import (
	"fmt"

	"example.com/programs/node"
)

// Every transaction goes to the first node, which a partition cuts off.
func txnThroughPrimary() {
	node.Handle("txn", func(m node.Message) node.Fields {
		if node.ID == node.All[0] {
			return execute(m)
		}
		return node.Fields{"txn": insist(node.All[0], node.Fields{"type": "txn", "txn": m.Body.Txn}).Body.Txn}
	})
}

// Each operation goes straight to lin-kv under a local mutex, so the other node reads uncommitted writes.
func txnStraightToStore() {
	node.Handle("txn", func(m node.Message) node.Fields {
		mutex.Lock()
		defer mutex.Unlock()
		for i, op := range m.Body.Txn {
			key := fmt.Sprint(op[1])
			if op[0] == "w" {
				put("lin-kv", key, op[2])
			} else if value, found := get("lin-kv", key); found {
				m.Body.Txn[i][2] = value
			}
		}
		return node.Fields{"txn": m.Body.Txn}
	})
}

var registers = map[any]any{}

// execute runs a transaction atomically on this node.
func execute(m node.Message) node.Fields {
	mutex.Lock()
	defer mutex.Unlock()
	for i, op := range m.Body.Txn {
		if op[0] == "r" {
			m.Body.Txn[i][2] = registers[op[1]]
		} else {
			registers[op[1]] = op[2]
		}
	}
	return node.Fields{"txn": m.Body.Txn}
}

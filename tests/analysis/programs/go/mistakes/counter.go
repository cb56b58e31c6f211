package main

import (
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"example.com/programs/node"
)

// The buffer is zeroed after a flush, with the additions that came during it.
func counterResetsBuffer() {
	var buffer atomic.Int64
	node.Handle("add", func(m node.Message) node.Fields { buffer.Add(int64(m.Body.Delta)); return node.Fields{} })
	node.Handle("read", freshRead)
	every(500*time.Millisecond, func() {
		if delta := buffer.Load(); delta > 0 {
			increase("seq-kv", "counter", int(delta))
			buffer.Store(0)
		}
	})
}

// Gossip overwrites the other nodes' counts instead of keeping the larger, even this node's own.
func counterOverwritesCounts() {
	counts := map[string]int{}
	node.Handle("add", func(m node.Message) node.Fields {
		mutex.Lock()
		defer mutex.Unlock()
		counts[node.ID] += m.Body.Delta
		return node.Fields{}
	})
	node.Handle("merge", func(m node.Message) node.Fields {
		mutex.Lock()
		defer mutex.Unlock()
		for name, count := range m.Body.Counts {
			counts[name] = count
		}
		return node.Fields{}
	})
	node.Handle("read", func(m node.Message) node.Fields {
		mutex.Lock()
		defer mutex.Unlock()
		total := 0
		for _, count := range counts {
			total += count
		}
		return node.Fields{"value": total}
	})
	every(500*time.Millisecond, func() {
		mutex.Lock()
		defer mutex.Unlock()
		for _, peer := range others() {
			node.Send(peer, node.Fields{"type": "merge", "counts": counts})
		}
	})
}

// Each node writes zero before its first addition, which wipes what the others have added.
func counterLateZero() {
	var once sync.Once
	node.Handle("add", func(m node.Message) node.Fields {
		once.Do(func() { put("seq-kv", "counter", 0) })
		return addToStore(m)
	})
	node.Handle("read", freshRead)
}

func addToStore(m node.Message) node.Fields {
	increase("seq-kv", "counter", m.Body.Delta)
	return node.Fields{}
}

// freshRead first writes a new value, so that seq-kv must answer from its latest state.
func freshRead(m node.Message) node.Fields {
	put("seq-kv", "sync", fmt.Sprint(m.Src, "/", m.Body.MsgID))
	value, _ := get("seq-kv", "counter")
	return node.Fields{"value": value}
}

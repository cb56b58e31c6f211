package main

import (
	"slices"
	"time"

	"example.com/programs/node"
)

// The mutex is held while waiting for a neighbour, which may be waiting for this node.
func broadcastHoldsLock() {
	serveBroadcast(func(from string, message int) {
		for _, peer := range without(neighbours, from) {
			insist(peer, gossip(message))
		}
	})
}

// All neighbours share one pending set, so the first acknowledgement ends the retries for all.
func broadcastFirstAck() {
	pending := map[int]bool{}
	serveBroadcast(func(_ string, message int) { pending[message] = true })
	every(200*time.Millisecond, func() {
		mutex.Lock()
		defer mutex.Unlock()
		for message := range pending {
			for _, peer := range neighbours {
				go func(peer string, message int) {
					if call(peer, gossip(message)) {
						locked(func() { delete(pending, message) })
					}
				}(peer, message)
			}
		}
	})
}

// The whole set is gossiped only when it grows, so a partition that outlasts the last broadcast is never repaired.
func broadcastOnlyOnNews() {
	changed := false
	serveBroadcast(func(string, int) { changed = true })
	every(200*time.Millisecond, func() {
		mutex.Lock()
		defer mutex.Unlock()
		if changed {
			for _, peer := range neighbours {
				node.Send(peer, gossip(seen...))
			}
		}
		changed = false
	})
}

var seen = []int{}

var neighbours []string

// serveBroadcast stores messages, and calls spread for each new one, with the mutex held.
func serveBroadcast(spread func(from string, message int)) {
	learn := func(from string, messages ...int) node.Fields {
		mutex.Lock()
		defer mutex.Unlock()
		for _, message := range messages {
			if !slices.Contains(seen, message) {
				seen = append(seen, message)
				spread(from, message)
			}
		}
		return node.Fields{}
	}
	node.Handle("broadcast", func(m node.Message) node.Fields { return learn(m.Src, m.Body.Message) })
	node.Handle("gossip", func(m node.Message) node.Fields { return learn(m.Src, m.Body.Messages...) })
	node.Handle("read", func(m node.Message) node.Fields { return node.Fields{"messages": snapshot()} })
	node.Handle("topology", func(m node.Message) node.Fields {
		locked(func() { neighbours = m.Body.Topology[node.ID] })
		return node.Fields{}
	})
}

func snapshot() []int {
	mutex.Lock()
	defer mutex.Unlock()
	return slices.Clone(seen)
}

func gossip(messages ...int) node.Fields { return node.Fields{"type": "gossip", "messages": messages} }

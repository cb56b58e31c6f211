package main

import (
	"log"
	"sync"
	"time"

	"example.com/programs/node"
)

var (
	mutex      sync.Mutex
	neighbours []string
)

// A spreader passes a new value on. It is called with the mutex held.
type spreader func(value int, from string)

func broadcast(spread spreader) {
	seen := map[int]bool{}
	values := []int{}
	learn := func(from string, received ...int) node.Fields {
		mutex.Lock()
		defer mutex.Unlock()
		for _, value := range received {
			if !seen[value] {
				seen[value] = true
				values = append(values, value)
				spread(value, from)
			}
		}
		return node.Fields{}
	}
	node.Handle("broadcast", func(m node.Message) node.Fields { return learn(m.Src, m.Body.Message) })
	node.Handle("gossip", func(m node.Message) node.Fields { return learn(m.Src, m.Body.Messages...) })
	node.Handle("topology", func(m node.Message) node.Fields {
		mutex.Lock()
		defer mutex.Unlock()
		neighbours = m.Body.Topology[node.ID]
		return node.Fields{}
	})
	node.Handle("read", func(node.Message) node.Fields {
		mutex.Lock()
		defer mutex.Unlock()
		return node.Fields{"messages": values}
	})
}

func flood(send func(dest string, values []int)) spreader {
	return func(value int, from string) {
		log.Printf("got %d from %s", value, from)
		for _, neighbour := range neighbours {
			if neighbour != from {
				go send(neighbour, []int{value})
			}
		}
	}
}

// Challenge 3e: the first node is the hub of a star, and each link carries at most five batches a second.
func batchThroughHub() spreader {
	batches := map[string][]int{}
	go func() {
		for range time.Tick(200 * time.Millisecond) {
			mutex.Lock()
			for dest, values := range batches {
				go sendUntilAcknowledged(dest, values)
			}
			clear(batches)
			mutex.Unlock()
		}
	}()
	return func(value int, from string) {
		peers := node.All[:1]
		if node.ID == node.All[0] {
			peers = node.All[1:]
		}
		for _, peer := range peers {
			if peer != from {
				batches[peer] = append(batches[peer], value)
			}
		}
	}
}

// Wrong: a partition loses the values for good.
func sendOnce(dest string, values []int) {
	node.Send(dest, node.Fields{"type": "gossip", "messages": values})
}

func sendUntilAcknowledged(dest string, values []int) {
	for {
		if _, ok := node.Call(dest, node.Fields{"type": "gossip", "messages": values}); ok {
			return
		}
		log.Printf("%s has not acknowledged %v", dest, values)
	}
}

// Solutions to the Gossip Glomers challenges, each with one usual mistake. The first argument chooses one.
package main

import (
	"log"
	"os"
	"slices"
	"sync"
	"time"

	"example.com/programs/node"
)

var programs = map[string]func(){
	"ids-short-random":          idsShortRandom,          // 2
	"broadcast-holds-lock":      broadcastHoldsLock,      // 3b
	"broadcast-first-ack":       broadcastFirstAck,       // 3c
	"broadcast-only-on-news":    broadcastOnlyOnNews,     // 3c
	"counter-resets-buffer":     counterResetsBuffer,     // 4
	"counter-overwrites-counts": counterOverwritesCounts, // 4
	"counter-late-zero":         counterLateZero,         // 4
	"log-polls-after":           logPollsAfter,           // 5a
	"log-rereads-offset":        logRereadsOffset,        // 5b
	"log-lagging-copy":          logLaggingCopy,          // 5b
	"txn-through-primary":       txnThroughPrimary,       // 6b
	"txn-straight-to-store":     txnStraightToStore,      // 6c
}

func main() {
	if len(os.Args) < 2 || programs[os.Args[1]] == nil {
		log.Fatal("the first argument must be a name from list.tsv")
	}
	programs[os.Args[1]]()
	node.Run()
}

var mutex sync.Mutex

func locked(action func()) { mutex.Lock(); defer mutex.Unlock(); action() }

func others() []string { return without(node.All, node.ID) }

func without(names []string, name string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(other string) bool { return other == name })
}

func every(period time.Duration, action func()) {
	go func() {
		for range time.Tick(period) {
			action()
		}
	}()
}

func call(dest string, body node.Fields) bool {
	_, ok := node.Call(dest, body)
	return ok
}

// insist repeats a request until it succeeds.
func insist(dest string, body node.Fields) node.Message {
	for {
		if reply, ok := node.Call(dest, body); ok {
			return reply
		}
	}
}

func get(store, key string) (value int, found bool) {
	reply, ok := node.Call(store, node.Fields{"type": "read", "key": key})
	return reply.Body.Value, ok
}

func put(store, key string, value any) {
	insist(store, node.Fields{"type": "write", "key": key, "value": value})
}

// cas also creates a key that is missing.
func cas(store, key string, from, to int) bool {
	return call(store, node.Fields{"type": "cas", "key": key, "from": from, "to": to, "create_if_not_exists": true})
}

// increase adds atomically, and returns the old value.
func increase(store, key string, delta int) int {
	for {
		if old, _ := get(store, key); cas(store, key, old, old+delta) {
			return old
		}
	}
}

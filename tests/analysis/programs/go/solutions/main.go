// Right and wrong solutions of Gossip Glomers, in one binary so that one build serves all. The argument picks one.
package main

import (
	"log"
	"os"

	"example.com/programs/node"
)

// To build a module with another default: -ldflags=-X=main.solution=NAME
var solution = "broadcast"

func main() {
	if len(os.Args) > 1 {
		solution = os.Args[1]
	}
	switch solution {
	case "broadcast":
		broadcast(flood(sendUntilAcknowledged))
	case "broadcast-no-retry":
		broadcast(flood(sendOnce))
	case "broadcast-batched":
		broadcast(batchThroughHub())
	case "counter":
		counter(true)
	case "counter-stale":
		counter(false)
	default:
		log.Fatalf("no solution is called %s", solution)
	}
	node.Run()
}

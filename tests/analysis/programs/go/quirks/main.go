// An echo server with a mistake, or with a habit that the host must support. The argument picks one.
package main

import (
	"context"
	secure "crypto/rand"
	"fmt"
	"log"
	"math/rand"
	"os"
	"os/signal"
	"strings"
	"time"

	"example.com/programs/node"
)

var kept [][]byte

var quirks = map[string]func(){
	"none":      func() {},
	"arguments": func() { log.Printf("%q", os.Args[2:]) },
	"sleep":     func() { time.Sleep(3 * time.Second) },
	"time":      func() { log.Print(time.Now().UnixNano()) },
	"watch-clock": func() {
		for start := time.Now(); time.Since(start) < time.Millisecond; {
		}
	},
	"random": func() {
		bytes := make([]byte, 7)
		secure.Read(bytes)
		set, order := map[int]bool{}, []int{}
		for i := 0; i < 20; i++ {
			set[i] = true
		}
		for i := range set {
			order = append(order, i)
		}
		log.Printf("%d\n%x\n%v", rand.Int(), bytes, order)
	},
	"signal": func() {
		_, stop := signal.NotifyContext(context.Background(), os.Interrupt)
		time.Sleep(time.Millisecond)
		stop()
	},
	"log-file": func() {
		must(os.MkdirAll("logs/today", 0o755))
		file, err := os.OpenFile("logs/today/node.log", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
		must(err)
		_, err = file.WriteString("a line\n")
		must(err)
		must(file.Sync())
		must(file.Close())
	},
	"look-around": func() {
		_, err := os.ReadFile(os.Args[2])
		log.Print(os.IsNotExist(err), os.Environ())
	},
	"read-back": func() {
		must(os.WriteFile("state.new", []byte("1"), 0o644))
		must(os.Rename("state.new", "state"))
		os.ReadFile("state")
	},
	"print": func() { fmt.Println("got here") },
	"panic": func() {
		var counts map[string]int
		counts["echo"]++
	},
	"exit": func() {
		fmt.Fprint(os.Stderr, "no newline")
		os.Exit(7)
	},
	"loop": func() {
		log.Print("waiting for done")
		for done := make(chan bool); ; {
			select {
			case <-done:
				return
			default:
			}
		}
	},
	"copy-loop": func() {
		for from, to := make([]byte, 1<<20), make([]byte, 1<<20); ; {
			copy(to, from)
		}
	},
	"recursion": func() { recurse(0) },
	"flood": func() {
		for text := strings.Repeat("x", 1<<16); ; {
			fmt.Print(text)
		}
	},
	"log-flood": func() {
		for text := strings.Repeat("x", 1<<10); ; {
			log.Print(text)
		}
	},
	"leak": func() { kept = append(kept, make([]byte, 16<<20)) },
}

func main() {
	log.SetFlags(0)
	if os.Args[1] == "deadlock" {
		<-make(chan bool)
	}
	node.Handle("echo", func(m node.Message) node.Fields {
		quirks[os.Args[1]]()
		return node.Fields{"echo": m.Body.Echo}
	})
	node.Run()
}

func recurse(depth int) int {
	return recurse(depth+1) + 1
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

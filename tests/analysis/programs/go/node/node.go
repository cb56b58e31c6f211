// Package node is the smallest library that the test programs need to speak Maelstrom's protocol.
package node

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
	"sync"
	"time"
)

// Fields is the body of an outgoing message.
type Fields map[string]any

// Message is an incoming message, with the fields of all workloads that the programs serve.
type Message struct {
	Src  string
	Body struct {
		Type      string
		MsgID     int      `json:"msg_id"`
		InReplyTo int      `json:"in_reply_to"`
		NodeID    string   `json:"node_id"`
		NodeIDs   []string `json:"node_ids"`
		Topology  map[string][]string
		Echo      string
		Message   int
		Messages  []int
		Delta     int
		Value     int
		Key       string
		Keys      []string
		Msg       int
		Msgs      map[string][][2]int
		Offset    int
		Offsets   map[string]int
		Counts    map[string]int
		Txn       [][3]any
	}
}

var (
	ID  string
	All []string

	handlers = map[string]func(Message) Fields{}
	mutex    sync.Mutex
	lastID   int
	waiting  = map[int]chan Message{}
)

// Handle registers a handler. It runs in its own goroutine, and its result is the reply.
func Handle(kind string, handler func(Message) Fields) {
	handlers[kind] = handler
}

func Send(dest string, body Fields) {
	mutex.Lock()
	defer mutex.Unlock()
	if err := json.NewEncoder(os.Stdout).Encode(Fields{"src": ID, "dest": dest, "body": body}); err != nil {
		log.Fatal(err)
	}
}

// Call sends a request. It reports false after an error, or after a second without a reply.
func Call(dest string, body Fields) (reply Message, ok bool) {
	replies := make(chan Message, 1)
	mutex.Lock()
	lastID++
	id := lastID
	waiting[id] = replies
	mutex.Unlock()
	body["msg_id"] = id
	Send(dest, body)
	select {
	case reply = <-replies:
		ok = reply.Body.Type != "error"
	case <-time.After(time.Second):
	}
	mutex.Lock()
	delete(waiting, id)
	mutex.Unlock()
	return reply, ok
}

// Run serves until standard input ends.
func Run() {
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 1<<24)
	for lines.Scan() {
		var message Message
		if err := json.Unmarshal(lines.Bytes(), &message); err != nil {
			log.Fatal(err)
		}
		switch body := message.Body; {
		case body.InReplyTo != 0:
			mutex.Lock()
			select {
			case waiting[body.InReplyTo] <- message:
			default:
			}
			mutex.Unlock()
		case body.Type == "init":
			ID, All = body.NodeID, body.NodeIDs
			log.Printf("%s is ready", ID)
			reply(message, Fields{})
		case handlers[body.Type] == nil:
			log.Fatalf("no handler for %s", body.Type)
		default:
			go func() { reply(message, handlers[body.Type](message)) }()
		}
	}
}

func reply(request Message, body Fields) {
	if request.Body.MsgID != 0 {
		body["type"] = request.Body.Type + "_ok"
		body["in_reply_to"] = request.Body.MsgID
		Send(request.Src, body)
	}
}

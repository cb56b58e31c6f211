package main

import (
	"fmt"
	"slices"

	"example.com/programs/node"
)

// A poll starts after the requested offset, not at it.
func logPollsAfter() {
	serveLog(sendLocal, func(key string, from int) [][2]int { return pollLocal(key, from+1) })
}

// A send increases the counter atomically, but takes its offset from a second read.
func logRereadsOffset() {
	serveLog(func(key string, msg int) int {
		increase("lin-kv", "next/"+key, 1)
		next, _ := get("lin-kv", "next/"+key)
		put("lin-kv", slot(key, next-1), msg)
		return next - 1
	}, pollStored)
}

// Offsets come from lin-kv, but polls use a local copy that may still lack an earlier entry.
func logLaggingCopy() {
	copies := map[string][][2]int{}
	insert := func(key string, offset, msg int) {
		mutex.Lock()
		defer mutex.Unlock()
		copies[key] = append(copies[key], [2]int{offset, msg})
		slices.SortFunc(copies[key], func(a, b [2]int) int { return a[0] - b[0] })
	}
	node.Handle("copy", func(m node.Message) node.Fields { insert(m.Body.Key, m.Body.Offset, m.Body.Msg); return node.Fields{} })
	serveLog(func(key string, msg int) int {
		offset := increase("lin-kv", "next/"+key, 1)
		insert(key, offset, msg)
		for _, peer := range others() {
			node.Send(peer, node.Fields{"type": "copy", "key": key, "offset": offset, "msg": msg})
		}
		return offset
	}, func(key string, from int) [][2]int {
		mutex.Lock()
		defer mutex.Unlock()
		return slices.DeleteFunc(slices.Clone(copies[key]), func(entry [2]int) bool { return entry[0] < from })
	})
}

var logs = map[string][]int{}

// serveLog serves a log whose entries are pairs of offset and message. Commits go to lin-kv.
func serveLog(send func(key string, msg int) int, poll func(key string, from int) [][2]int) {
	node.Handle("send", func(m node.Message) node.Fields { return node.Fields{"offset": send(m.Body.Key, m.Body.Msg)} })
	node.Handle("poll", func(m node.Message) node.Fields {
		msgs := node.Fields{}
		for key, from := range m.Body.Offsets {
			if entries := poll(key, from); len(entries) > 0 {
				msgs[key] = entries
			}
		}
		return node.Fields{"msgs": msgs}
	})
	node.Handle("commit_offsets", func(m node.Message) node.Fields {
		for key, offset := range m.Body.Offsets {
			for {
				if old, _ := get("lin-kv", "commit/"+key); old > offset || cas("lin-kv", "commit/"+key, old, offset) {
					break
				}
			}
		}
		return node.Fields{}
	})
	node.Handle("list_committed_offsets", func(m node.Message) node.Fields {
		offsets := node.Fields{}
		for _, key := range m.Body.Keys {
			if offset, found := get("lin-kv", "commit/"+key); found {
				offsets[key] = offset
			}
		}
		return node.Fields{"offsets": offsets}
	})
}

func sendLocal(key string, msg int) int {
	mutex.Lock()
	defer mutex.Unlock()
	logs[key] = append(logs[key], msg)
	return len(logs[key]) - 1
}

func pollLocal(key string, from int) (entries [][2]int) {
	mutex.Lock()
	defer mutex.Unlock()
	for offset := from; offset < len(logs[key]); offset++ {
		entries = append(entries, [2]int{offset, logs[key][offset]})
	}
	return entries
}

func slot(key string, offset int) string { return fmt.Sprint("log/", key, "/", offset) }

func pollStored(key string, from int) (entries [][2]int) {
	for offset := from; ; offset++ {
		msg, found := get("lin-kv", slot(key, offset))
		if !found {
			return entries
		}
		entries = append(entries, [2]int{offset, msg})
	}
}

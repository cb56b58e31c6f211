#!/usr/bin/env python3
"""Passes each message to its neighbours once, which is enough without faults."""
import json
import sys


def send(dest, **body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


seen = set()
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    kind = body["type"]
    answer = {}
    if kind == "init":
        me = body["node_id"]
    elif kind == "topology":
        neighbours = body["topology"][me]
    elif kind == "read":
        answer = {"messages": sorted(seen)}
    elif kind == "broadcast" and body["message"] not in seen:
        seen.add(body["message"])
        for neighbour in neighbours:
            if neighbour != message["src"]:
                send(neighbour, type="broadcast", message=body["message"])
    if "msg_id" in body:
        send(message["src"], type=kind + "_ok", in_reply_to=body["msg_id"], **answer)

#!/usr/bin/env python3
"""Tells the others its own total after each add, which is enough without faults."""
import json
import sys


def send(dest, **body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


totals = {}
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    kind = body["type"]
    answer = {}
    if kind == "init":
        me = body["node_id"]
        others = [node for node in body["node_ids"] if node != me]
    elif kind == "read":
        answer = {"value": sum(totals.values())}
    elif kind == "total":
        totals[message["src"]] = max(body["total"], totals.get(message["src"], 0))
    elif kind == "add":
        totals[me] = totals.get(me, 0) + body["delta"]
        for other in others:
            send(other, type="total", total=totals[me])
    if "msg_id" in body:
        send(message["src"], type=kind + "_ok", in_reply_to=body["msg_id"], **answer)

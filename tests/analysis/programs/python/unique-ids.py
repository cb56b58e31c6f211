#!/usr/bin/env python3
"""Generates 64-bit IDs that differ only in bits which a double would lose."""
import json
import sys


def send(dest, **body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    kind = body["type"]
    answer = {}
    if kind == "init":
        me = body["node_id"]
        last = 2**62 + body["node_ids"].index(me)
        step = len(body["node_ids"])
    elif kind == "generate":
        last += step
        answer = {"id": last}
    if "msg_id" in body:
        send(message["src"], type=kind + "_ok", in_reply_to=body["msg_id"], **answer)

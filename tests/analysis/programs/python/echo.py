#!/usr/bin/env python3
"""Answers with the text of the request."""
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
    elif kind == "echo":
        answer = {"echo": body["echo"]}
    if "msg_id" in body:
        send(message["src"], type=kind + "_ok", in_reply_to=body["msg_id"], **answer)

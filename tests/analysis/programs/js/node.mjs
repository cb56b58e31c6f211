// A small library for Maelstrom nodes. It has callbacks and no promises, so that a test can also step a node itself.
import { existsSync, realpathSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

/** Returns a function that starts a node. If `url` is the script that was executed, it starts one on stdin and stdout. */
export function program(url, setUp) {
  const start = (host) => {
    const node = new Node(host);
    setUp(node);
    return (line) => node.receive(JSON.parse(line));
  };
  const script = process.argv[1] ?? '';
  if (existsSync(script) && realpathSync(script) === fileURLToPath(url)) {
    const receive = start({
      write: (line) => process.stdout.write(`${line}\n`),
      log: (line) => process.stderr.write(`${line}\n`),
      after: (ms, action) => setTimeout(action, ms).unref(),
    });
    createInterface({ input: process.stdin }).on('line', receive);
  }
  return start;
}

class Node {
  id = '';
  ids = [];
  #handlers = new Map();
  #callbacks = new Map();
  #nextId = 1;

  constructor({ write, log, after }) {
    Object.assign(this, { write, log, after });
    this.on('init', (body, reply) => {
      this.id = body.node_id;
      this.ids = body.node_ids;
      this.log(`${this.id} is ready`);
      reply();
    });
  }

  /** `handler` takes the body, a function that replies with more fields, and the sender. */
  on(type, handler) {
    this.#handlers.set(type, handler);
  }

  /** Only the first node runs `handler`. The others pass the request to it. */
  onFirst(type, handler) {
    this.on(type, (body, reply) =>
      this.id === this.ids[0] ? handler(body, reply) : this.call(this.ids[0], body, reply),
    );
  }

  receive({ src, body }) {
    if (body.in_reply_to !== undefined) {
      this.#callbacks.get(body.in_reply_to)?.(body);
      this.#callbacks.delete(body.in_reply_to);
      return;
    }
    const reply = (fields) => {
      if (body.msg_id !== undefined) this.send(src, { type: `${body.type}_ok`, ...fields, in_reply_to: body.msg_id });
    };
    if (this.id !== '' || body.type === 'init') this.#handlers.get(body.type)(body, reply, src);
  }

  send(dest, body) {
    this.write(JSON.stringify({ src: this.id, dest, body }));
  }

  sendToOthers(body) {
    for (const other of this.ids) if (other !== this.id) this.send(other, body);
  }

  call(dest, body, callback) {
    this.#callbacks.set(this.#nextId, callback);
    this.send(dest, { ...body, msg_id: this.#nextId++ });
  }

  every(ms, action) {
    this.after(ms, () => {
      action();
      this.every(ms, action);
    });
  }

  /** The value is undefined if the key does not exist. */
  read(service, key, callback) {
    this.call(service, { type: 'read', key }, ({ value }) => callback(value));
  }

  /** Retries a compare-and-set until it succeeds. */
  update(service, key, change, callback) {
    this.read(service, key, (from) =>
      this.call(service, { type: 'cas', key, from, to: change(from), create_if_not_exists: true }, ({ type }) =>
        type === 'error' ? this.update(service, key, change, callback) : callback(),
      ),
    );
  }
}

/** Clients' requests that wait for an answer. */
import type { Micros } from '../../../core/model/scenario.ts';
import { isJsonObject } from '../exact-json.ts';
import { typeOf } from '../runtime.ts';
import type { Body } from '../workloads/workload.ts';
import { type Message, messageOf } from './message.ts';
import type { Recorder } from './recorder.ts';

export const REQUEST_TIMEOUT: Micros = 5_000_000;

export interface Answer {
  readonly body: Body;
  readonly line: string;
  readonly sender: string;
}

interface Call {
  readonly client: string;
  readonly node: string;
  readonly body: Body;
  readonly timeout: Micros;
  /** Gets undefined after the timeout. */
  readonly onEnd: (answer: Answer | undefined) => void;
}

export class Calls {
  private readonly recorder: Recorder;
  private readonly lastIds = new Map<string, number>();
  /** By client and `msg_id`. `unmatched` would have been the answer, if it had `in_reply_to`. */
  private readonly open = new Map<string, { readonly call: Call; unmatched?: Answer }>();

  constructor(recorder: Recorder) {
    this.recorder = recorder;
  }

  start(call: Call): void {
    const { recorder } = this;
    const { client, node, body, timeout } = call;
    // From 1, because Go's library takes 0 for no id.
    const id = (this.lastIds.get(client) ?? 0) + 1;
    const key = `${client}/${id}`;
    this.lastIds.set(client, id);
    this.open.set(key, { call });
    recorder.send(client, messageOf(client, node, { ...body, msg_id: id }));
    recorder.setTimer(key, recorder.now + timeout, () => this.end(key, undefined));
  }

  /** Like Maelstrom, a client ignores late answers and messages that it did not ask for. */
  receive({ dest, body, line }: Message, sender: string): void {
    if (!isJsonObject(body)) return;
    const answer = { body, line, sender };
    if (typeof body.in_reply_to === 'number' && body.in_reply_to > 0)
      return this.end(`${dest}/${body.in_reply_to}`, answer);
    for (const entry of this.open.values()) {
      const { client, node, body: request } = entry.call;
      if (client === dest && node === sender && ['error', `${typeOf(request)}_ok`].includes(typeOf(body)))
        entry.unmatched = answer;
    }
  }

  private end(key: string, answer: Answer | undefined): void {
    const entry = this.open.get(key);
    if (entry === undefined) return;
    this.open.delete(key);
    this.recorder.cancelTimer(key);
    const { call, unmatched } = entry;
    if (answer !== undefined || unmatched === undefined) return call.onEnd(answer);
    const detail = `answered "${typeOf(call.body)}" without the request's "msg_id" in "in_reply_to"`;
    this.recorder.blame(call.node, { kind: 'no-in-reply-to', detail, line: unmatched.line });
  }
}

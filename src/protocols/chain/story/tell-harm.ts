/** What goes wrong when a rule is left out, with its cause. */

import {
  type EventId,
  operationText,
  type ProcessId,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { chainOf, headOf, predecessorOf } from '../algorithm/configuration.ts';
import { pairText, payloadAt, stepOf, type Update, updatesText } from '../algorithm/messages.ts';
import { serverIn } from '../algorithm/server.ts';
import { inProcess, type ServerState } from '../algorithm/state.ts';
import { waitsForCommit } from '../algorithm/updates.ts';
import { decidedChain } from './decided-chain.ts';

/** How many of the latest events are searched for answers. */
const RECALLED = 1000;
/** How many earlier answers a read is compared with. */
const COMPARED = 16;

/** An answer that has reached its client. */
interface Answer {
  readonly id: EventId;
  readonly send: EventId;
  readonly client: ProcessId;
  readonly server: ProcessId;
  readonly request: number | undefined;
}

function answerAt(id: EventId, past: Trace): Answer {
  const send = past.cause(past.cause(id));
  const [client = '', server = ''] = [id, send].map((event) => past.lanes[past.lane(event)]);
  return { id, send, client, server, request: payloadAt('Reply', past, send)?.request };
}

function answersBefore(end: EventId, past: Trace): readonly Answer[] {
  return past
    .calls(Math.max(0, end - RECALLED), end)
    .filter((id) => past.kind(id) === 'respond')
    .map((id) => answerAt(id, past));
}

function writeIn(state: ServerState | undefined, { client, request }: Answer): Update | undefined {
  return state?.history
    .slice(Math.max(0, state.history.length - RECALLED))
    .findLast((one) => one.client === client && one.request === request);
}

/** The version that the client has read or written. */
function versionIn(answer: Answer, world: World, past: Trace): Pick<Update, 'key' | 'value' | 'version'> | undefined {
  const step = stepOf(past.seen(answer.send - 1));
  if (step?.name !== 'read') return writeIn(serverIn(world, answer.server), answer);
  return { ...step.detail, value: String(past.answered(past.subject(answer.id))?.result ?? 'nothing') };
}

export function ofAnswer(
  { id, operation }: TraceEvent & { readonly operation: number },
  world: World,
  past: Trace,
  flaws: readonly string[],
): Telling | undefined {
  const answer = answerAt(id, past);
  if (past.asked(operation).op === 'read') return ofStaleRead(answer, world, past, flaws);
  const { server, client } = answer;
  const head = serverIn(world, headOf(decidedChain(world)));
  const write = writeIn(serverIn(world, server), answer);
  const ack = past.cause(answer.send);
  if (!head || !flaws.includes('accept-stale-epoch') || !write || writeIn(head, answer)) return undefined;
  if (past.word(ack) !== 'Ack' || past.lanes[past.from(ack)] !== head.self.id) return undefined;
  const fault = `${client} is told “done”`;
  return {
    text: `${head.self.id}, the new head, acks ${pairText(write)} from the old head instead of refusing it. ${fault}, but the new head does not have the write.`,
    title: 'A write is lost',
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 4, effects: false, fault: { type: 'Reply', to: client } },
  };
}

function ofStaleRead(answer: Answer, world: World, past: Trace, flaws: readonly string[]): Telling | undefined {
  const { id, client, server } = answer;
  const read = versionIn(answer, world, past);
  const state = serverIn(world, server);
  const start = past.calls(Math.max(0, id - RECALLED), id).findLast((call) => past.lane(call) === past.lane(id));
  if (!read || !state || start === undefined) return undefined;
  const earlier = answersBefore(start, past)
    .slice(-COMPARED)
    .findLast((one) => {
      const seen = versionIn(one, world, past);
      return seen?.key === read.key && seen.version > read.version && seen.value !== read.value;
    });
  const newer = earlier && versionIn(earlier, world, past);
  if (!earlier || !newer) return undefined;
  const isRead = past.asked(past.subject(earlier.id)).op === 'read';
  const fault = `${client} reads the older ${pairText(read)}`;
  const seen = isRead
    ? `${earlier.client} has read ${pairText(newer)}`
    : `${earlier.client} got “done” for ${pairText(newer)}`;
  const hasItNow = state.objects.versions.get(read.key)?.get(newer.version - 1)?.value === newer.value;
  const isEarly = flaws.includes(isRead ? 'serve-dirty' : 'reply-from-head');
  const text =
    flaws.includes('no-lease') && !chainOf(decidedChain(world)).includes(server)
      ? `${server} is out of the chain, but still answers reads. So ${fault} after ${seen}.`
      : `${seen}${isEarly ? `: ${earlier.server} did not ${isRead ? 'ask' : 'wait for'} the tail` : ''}. Then ${fault} at ${server}${hasItNow ? `, where ${pairText(newer)} was not committed yet` : ''}.`;
  return {
    text,
    title: 'A stale read',
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 1, effects: false, sends: [earlier.send], fault: { type: 'Reply', from: server, to: client } },
  };
}

export function ofLossAtHead(head: ServerState, world: World, past: Trace): Telling | undefined {
  if (waitsForCommit(head)) return undefined;
  const lost = answersBefore(past.length, past).find(
    (one) => writeIn(serverIn(world, one.server), one) && !writeIn(head, one),
  );
  if (lost === undefined) return undefined;
  const fault = `${lost.server} said “done” to ${operationText(past.asked(past.subject(lost.id)))}`;
  const now = `${head.self.id} is the new head`;
  return {
    text: `${fault} without waiting for the tail. Now ${now}, and it never got that write: the write is lost.`,
    title: 'A write is lost',
    weight: 'harm',
    phrases: { fault, now },
    focus: {
      chain: 0,
      effects: false,
      sends: [lost.send],
      also: [{ type: 'Configure', to: head.self.id }],
      fault: { type: 'Reply', from: lost.server },
    },
  };
}

/** The dirty updates of its predecessor that a server has passed over. */
export function skippedBy({ self, configuration, skippedTo, objects }: ServerState, world: World): readonly Update[] {
  const before = skippedTo > 0 && serverIn(world, predecessorOf(configuration, self.id));
  const isLacking = ({ seq, key }: Update) =>
    seq <= skippedTo &&
    !objects.versions
      .get(key)
      ?.slice(0)
      .some((one) => one.seq === seq);
  return before ? inProcess(before).filter(isLacking) : [];
}

export function ofSkip(state: ServerState, update: string, world: World): Telling | undefined {
  const skipped = skippedBy(state, world);
  if (skipped.length === 0) return undefined;
  const { id } = state.self;
  const now = `${id} stores ${update}`;
  const fault = `never got ${updatesText(skipped)}`;
  return {
    text: `When the chain changed, ${predecessorOf(state.configuration, id)} did not send its dirty writes again. So ${now}, but ${fault}, which came before.`,
    title: 'Writes are skipped',
    weight: 'harm',
    phrases: { now, fault },
    focus: { chain: 1, effects: false },
  };
}

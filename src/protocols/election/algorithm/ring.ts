/**
 * The ring election of Chang and Roberts (1979). They assume no crashes. Here each hop is acknowledged, and a
 * successor that stays silent is skipped, as in Tanenbaum and van Steen's ring.
 */
import { cancelTimer, type ProcessId, startTimer } from '../../toolkit.ts';
import { type Hop, type Of, type Round, send, step } from './messages.ts';
import { counted, type Next, type Node, rule, waitOf, withLeader } from './state.ts';

export type Arrival = Of<'Candidate' | 'Elected'>;

const SOURCE = 'Chang, Roberts 1979';

export const passesOn = rule('passes-on', {
  says: 'A node passes a higher number on.',
  source: SOURCE,
  facts: ['candidate', 'own'],
  is: 'candidate > own',
});

export const objects = rule('objects', {
  says: 'It replaces a lower number with its own, unless it already takes part in the election.',
  source: SOURCE,
  facts: ['candidate', 'own'],
  is: 'candidate < own',
});

export const wins = rule('wins', {
  says: 'A node whose own number comes back leads, and sends that news round the ring.',
  source: SOURCE,
  facts: ['candidate', 'own'],
  is: 'candidate = own',
});

export function nominate(state: Node, id: ProcessId): Next {
  return pass({ ...state, leader: null, passed: id }, state.id, { kind: 'Candidate', id });
}

export function win(state: Node): Next {
  return pass(withLeader(state, state.id), state.id, { kind: 'Elected', id: state.id });
}

export function passElected(state: Node, { payload }: Of<'Elected'>): Next {
  return pass(state, state.id, { kind: 'Elected', id: payload.id });
}

export function acknowledge(state: Node, { from, type, payload }: Arrival): Next {
  return [state, [send(from, 'Ack', { kind: type, id: payload.id })]];
}

export function stopWaiting(state: Node, { from, payload }: Of<'Ack'>): Next {
  return [state, [cancelTimer('ack', keyOf({ ...payload, to: from }))]];
}

export function skip(state: Node, { to, kind, id }: Of<'ack'>): Next {
  const [next, effects] = pass(state, to, { kind, id });
  return [next, [step('skip', { successor: to }), ...effects]];
}

/** Sends the message to the successor of `after`. */
function pass(state: Node, after: ProcessId, { kind, id }: Round): Next {
  const { processes } = state;
  const hop = { kind, id, to: processes[(processes.indexOf(after) + 1) % processes.length] ?? after };
  const [next, sends] = counted(state, [send(hop.to, kind, { id })]);
  return [next, [...sends, startTimer('ack', waitOf(state), hop, keyOf(hop))]];
}

function keyOf({ to, kind, id }: Hop): string {
  return `${to}/${kind}/${id}`;
}

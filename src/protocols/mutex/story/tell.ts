/** The sentence of the moment: who asks, who goes first, and why. */
import {
  type FocusSpec,
  type ProcessId,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { coordinatorOf } from '../algorithm/central.ts';
import { type Stamped, stepOf } from '../algorithm/messages.ts';
import { algorithmOf, node } from '../algorithm/node.ts';
import type { Options } from '../algorithm/options.ts';
import { compare, type Node, type Request } from '../algorithm/state.ts';
import { isInside } from '../figures/scene.ts';
import { causeOfClash } from './clash.ts';

type Words = Readonly<Record<Options['algorithm'], string>>;

const ASKS: Words = {
  central: 'asks the coordinator',
  'token-ring': 'waits for the token',
  lamport: 'sends its request to all others',
  'ricart-agrawala': 'asks all others for permission',
};
const ENTERS: Words = {
  central: 'has the coordinator’s grant',
  'token-ring': 'has the token',
  lamport: 'has all replies and is first in its queue',
  'ricart-agrawala': 'has a reply from all others',
};
const LEAVES: Words = {
  central: 'tells the coordinator',
  'token-ring': 'passes the token on',
  lamport: 'tells all others to remove its request',
  'ricart-agrawala': 'sends any replies that it has deferred',
};

export function tell(event: TraceEvent, world: () => World, _: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'crash') return ofCrash(event.process, world());
  if (event.kind === 'receive') return ofKept(event.process, event.from, event.type, world);
  if (event.kind !== 'step' || (event.name === 'role' && event.detail.role !== 'waiting')) return undefined;
  const state = stateIn(node, world(), event.process);
  if (state === undefined) return undefined;
  const { id, options } = state;
  if (event.name === 'role') {
    if (withStatus(world(), 'up', [id]).length === 0)
      return {
        text: `Just before that, ${id} asked to enter the critical section.`,
        title: `${id} asks`,
        focus: { chain: 0 },
      };
    const now = ASKS[options.algorithm];
    return {
      text: `${id} wants to enter the critical section, and ${now}.`,
      title: `${id} asks`,
      phrases: { now },
      focus: { chain: 0 },
    };
  }
  const step = stepOf(event);
  switch (step?.name) {
    case 'enter':
      return ofEntry(state, world(), past);
    case 'exit': {
      const now = LEAVES[options.algorithm];
      return { text: `${id} leaves, and ${now}.`, title: `${id} leaves`, phrases: { now } };
    }
    case 'ignore':
      return {
        text: `${id} ignores this token: by its number, it looks like an old copy.`,
        title: 'An old token',
        focus: { chain: 1 },
      };
    case 'tie': {
      const { other } = step.detail;
      return {
        text: ofTie(state, { process: other, timestamp: step.detail.timestamp }),
        title: 'A tie',
        focus: requestsOf([id, other]),
      };
    }
    case 'defer': {
      const { to } = step.detail;
      const tie = stepOf(past.seen(event.id - 1));
      const now =
        tie?.name === 'tie'
          ? `Both ask with timestamp ${tie.detail.timestamp}, and the lower node number wins`
          : 'The lower timestamp wins';
      const fault = `defers its reply to ${to}`;
      return {
        text: `${now}: ${id} ${fault}.`,
        title: `${id} defers`,
        phrases: { fault },
        focus: { ...requestsOf([id, to]), missing: heldBack(id, [to], event.at) },
      };
    }
    default:
      return undefined;
  }
}

/** A message that has to wait at its receiver. */
function ofKept(who: ProcessId | undefined, from: ProcessId, type: string, world: () => World): Telling | undefined {
  if (type !== 'Acquire' && type !== 'Reply') return undefined;
  const { queue = [], early = [] } = stateIn(node, world(), who) ?? {};
  if (early.some((one) => one.from === from && one.type === type))
    return {
      text: `${who} holds the reply of ${from} back, because an earlier message from ${from} has not arrived.`,
      title: 'A reply is held back',
      focus: { chain: 1, also: [{ type: 'Request', from, to: who }] },
    };
  const first = queue[0]?.process ?? from;
  if (type !== 'Acquire' || first === from) return undefined;
  return { text: `${first} is first in the coordinator’s queue, so ${from} has to wait.`, title: `${from} is queued` };
}

function ofCrash(who: ProcessId | undefined, world: World): Telling | undefined {
  const process = world.processes.find(({ id, status }) => id === who && status === 'crashed');
  if (process === undefined || process.snapshot.value === 'idle') return undefined;
  const fault = `${who} crashes`;
  const when =
    process.snapshot.value === 'inside'
      ? 'inside the critical section, without releasing it'
      : 'while it waits to enter. It forgets that it has asked';
  return { text: `${fault} ${when}.`, phrases: { fault } };
}

function requestsOf(rivals: readonly string[]): FocusSpec {
  return { chain: 0, also: [{ type: 'Request', from: rivals, to: rivals }] };
}

function heldBack(from: string, to: readonly string[], since: number) {
  return { type: 'Reply', from, to, since, words: 'reply deferred' };
}

function ofEntry(state: Node, world: World, past: Trace): Telling {
  const { id, timestamp, queue } = state;
  const { algorithm } = state.options;
  const where = (payload: Stamped) => payload.timestamp === timestamp;
  const permission = algorithm === 'token-ring' ? { type: 'Token' } : { type: ['Reply', 'Grant'], where };
  const focus: FocusSpec = {
    chain: algorithm === 'token-ring' ? 0 : 1,
    effects: false,
    also: [{ type: ['Request', 'Acquire'], from: id, where }],
    counted: permission,
    settled: permission,
  };
  const settled = ENTERS[algorithm];
  const others = world.processes.filter((one) => one.id !== id && one.status !== 'crashed');
  const inside = others.find(isInside);
  if (inside !== undefined) {
    const cause = causeOfClash(state, stateIn(node, world, inside.id) ?? state, past);
    const fault = cause ? 'both are in the critical section' : `${inside.id} is inside too`;
    return {
      text: cause ? `${cause.text}: ${fault}.` : `${id} ${settled}, so it enters the critical section. But ${fault}.`,
      title: 'Two are inside',
      weight: 'harm',
      phrases: cause ? { fault } : { settled, fault },
      focus: cause?.focus ?? focus,
    };
  }
  const text = `${algorithmOf(state).title}: ${id} ${settled}, so it enters the critical section.`;
  const entry = { text, title: `${id} enters`, phrases: { settled }, focus };
  const waiters = others.filter(({ snapshot }) => snapshot.value === 'waiting').map((one) => one.id);
  const deferred = algorithm === 'ricart-agrawala' ? waiters.find((one) => one === queue[0]?.process) : undefined;
  const waiting = deferred ?? waiters[0];
  const [down] = withStatus(world, 'crashed', state.processes).filter((one) => one !== coordinatorOf(state));
  if (algorithm === 'central' && down !== undefined) {
    const fault = `${down} is down`;
    return {
      ...entry,
      text: `${text} ${fault}, but its permission is not needed.`,
      weight: 'key',
      phrases: { settled, fault },
    };
  }
  if (waiting === undefined) return entry;
  if (deferred === undefined) {
    const also = [...(focus.also ?? []), { type: 'Acquire', from: waiting }];
    return { ...entry, text: `${text} ${waiting} still waits.`, weight: 'key', focus: { ...focus, also } };
  }
  const fault = 'defers its own reply';
  return {
    ...entry,
    text: `${text} It ${fault} until it leaves, so ${waiting} waits.`,
    weight: 'key',
    phrases: { settled, fault },
    focus: {
      ...focus,
      missing: { ...heldBack(id, [deferred], world.at), words: `${id} defers` },
      key: 'Reply',
    },
  };
}

function ofTie(state: Node, other: Request): string {
  const order = compare(state, { process: state.id, timestamp: other.timestamp }, other);
  const both = `Both ask with timestamp ${other.timestamp}`;
  if (order === 0) return `${both}, and nothing breaks the tie between ${state.id} and ${other.process}.`;
  const [first, second] = order < 0 ? [state.id, other.process] : [other.process, state.id];
  return `${both}, and the lower node number wins: ${first} has priority over ${second}.`;
}

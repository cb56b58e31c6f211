/** The sentence of the moment: where a lookup goes and why, and which pointer is repaired. */

import { count, listOf } from '../../../core/base/words.ts';
import {
  type FocusSpec,
  type ProcessId,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { ownerOf, placeOf } from '../algorithm/identifiers.ts';
import { type Answer, type Lookup, messageOf, stepOf } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';
import { membersAmong, ringsOf } from '../claims/ring.ts';
import { tellClient } from './work.ts';

export function tell(event: TraceEvent, world: () => World, _: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'send') return ofRequest(event, past);
  const step = stepOf(event);
  if (step === undefined) return tellClient(event, world, past);
  const who = step.process;
  switch (step.name) {
    case 'forward':
      return ofForward(who, step.detail, world());
    case 'found':
      return ofAnswer(who, step.detail, world());
    case 'join':
      return {
        text: `${who} joins with ${step.detail.successors[0]} as its successor. It must still make itself known.`,
        title: `${who} joins`,
        phrases: { now: `${who} joins` },
        focus: { chain: 1, effects: false },
      };
    case 'successors':
      return ofSuccessors(who, step.detail.successors, step.detail.before, world);
    case 'predecessor':
      return {
        text: `${step.detail.node} has notified ${who}, and becomes its predecessor: the node before it.`,
        title: `${who} is notified`,
        phrases: { now: `notified ${who}` },
        focus: { chain: 0, effects: false, also: [{ type: 'Notify', from: step.detail.node, to: who }] },
      };
    case 'suspect': {
      const fault = `no answer from ${step.detail.node}`;
      return {
        text: `${who} has ${fault} when its timer fires, so it takes that node for dead.`,
        title: `${step.detail.node} is silent`,
        phrases: { fault },
        focus: unanswered(who, step.detail.node),
      };
    }
  }
}

function unanswered(from: ProcessId, to: ProcessId): FocusSpec {
  const question = { type: ['Lookup', 'GetNeighbours'], from, to };
  return { chain: 0, also: [question], fault: question };
}

function ofRequest(event: TraceEvent, past: Trace): Telling | undefined {
  const message = event.kind === 'send' ? messageOf(event) : undefined;
  if (message?.type !== 'Lookup' || message.payload.path.length > 0) return undefined;
  const { origin, key, purpose } = message.payload;
  const cause = past.cause(event.id);
  const timer = cause >= 0 && past.kind(cause) === 'timer' ? past.word(cause) : undefined;
  if (timer === 'requestTimeout') return undefined;
  if (timer === 'retryJoin')
    return { text: `${origin} has not joined yet, and asks again who owns key ${key}.`, title: `${origin} asks again` };
  const now = `asks who owns key ${key}`;
  return {
    text:
      purpose === 'join'
        ? `${origin} wants to join. It ${now}: it needs that node as its successor.`
        : `${origin} ${now}. The owner is the first node at or after the key, clockwise.`,
    title: `Who owns ${key}?`,
    phrases: { now },
  };
}

/** Only hops between nodes are numbered, so that the last number is their count. */
export function hopsOf({ origin, purpose, request, path }: Lookup): FocusSpec {
  const where = (one: Lookup) => one.origin === origin && one.purpose === purpose && one.request === request;
  return {
    chain: 0,
    effects: false,
    also: path.slice(1).map((to, index) => ({ type: 'Lookup', from: path[index], to, where })),
    context: [{ type: 'Lookup', from: origin, to: path[0], where }],
  };
}

function ofForward(who: ProcessId, lookup: Lookup & { readonly to: ProcessId }, world: World): Telling {
  const { key, to, path, purpose } = lookup;
  const now = `passes the lookup to ${to}`;
  return {
    text: stateIn(node, world, who)?.options.fingers
      ? `${who} has a few shortcuts, its fingers. It ${now}, the last finger before key ${key}.`
      : `${who} has no shortcuts, so it ${now}, its successor.`,
    title: `Hop ${path.length}: ${to}`,
    weight: purpose === 'client' ? 'turn' : 'detail',
    phrases: { now },
    focus: hopsOf({ ...lookup, path: [...path, to] }),
  };
}

function ofAnswer(who: ProcessId, answer: Answer, world: World): Telling {
  const { key, owner, path, purpose } = answer;
  const state = stateIn(node, world, who);
  const right = ownerOf(key, [...membersAmong(world.processes).keys()]);
  const link = state?.successors[0] === owner ? 'successor' : 'finger';
  const shared = { title: `${who} names ${owner}`, focus: hopsOf(answer) };
  if (owner !== right) {
    const fault = `${who} names its ${link === 'finger' ? 'finger (shortcut)' : link} ${owner}`;
    const settled = `the owner is ${right}`;
    const weight = purpose === 'client' ? 'harm' : 'turn';
    return {
      ...shared,
      text: `${fault} as the owner of key ${key}. But ${settled}, the first live node at or after the key.`,
      weight,
      phrases: { fault, settled },
    };
  }
  const now = count(path.length - 1, 'hop');
  const settled = `${owner} owns key ${key}`;
  const rule = state?.options.fingers
    ? 'Each node forwards to its last finger (shortcut) before the key. '
    : 'Without shortcuts, a lookup walks from node to node. ';
  const way = path.length === 1 ? '' : rule;
  return {
    ...shared,
    text: `${way}After ${now}, ${who} sees that its ${link} ${settled}.`,
    weight: purpose === 'client' ? 'key' : 'turn',
    phrases: { now, settled },
  };
}

function ofSuccessors(
  who: ProcessId,
  [first, ...later]: readonly ProcessId[],
  before: ProcessId | null,
  world: () => World,
): Telling | undefined {
  if (first === undefined) {
    const fault = `${who} has no successor left`;
    const focus = before === null ? undefined : unanswered(who, before);
    return {
      text:
        before === null
          ? `${fault}.`
          : `With no answer from ${before}, ${fault}. A node without one drops every lookup.`,
      title: 'The ring breaks',
      weight: 'harm',
      phrases: { fault },
      focus,
    };
  }
  if (first === before || before === null) {
    const text = `${who} updates its list: after ${first} it has ${listOf(later)}.`;
    return later.length === 0
      ? undefined
      : { text, title: 'A list changes', weight: 'detail', focus: { chain: 1, effects: false } };
  }
  if (ownerOf(placeOf(who) + 1, [first, before]) === first) {
    const settled = `takes ${first} as its successor`;
    return {
      text: `${who} asks ${before} for its predecessor, and learns that ${first} stands between them. So ${who} ${settled}.`,
      title: `${who} finds ${first}`,
      weight: 'key',
      phrases: { settled },
      focus: {
        chain: 0,
        effects: false,
        also: [
          { type: 'GetNeighbours', from: who, to: before },
          { type: 'Neighbours', from: before, to: who },
        ],
      },
    };
  }
  const fault = `no answer from ${before}`;
  const now = `goes on with ${first}`;
  const rings = ringsOf(membersAmong(world().processes)).length;
  return {
    text: `${who} has ${fault}, so it ${now}, the next in its successor list.${rings > 1 ? ` There are now ${rings} separate rings.` : ''}`,
    title: rings > 1 ? 'The ring splits' : `${who} skips ${before}`,
    weight: rings > 1 ? 'harm' : 'key',
    phrases: { fault, now },
    focus: unanswered(who, before),
  };
}

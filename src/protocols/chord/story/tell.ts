/** The sentence of the moment: where a lookup goes and why, and which pointer is repaired. */

import { say, type Words } from '#say';
import { isCausedByTimer } from '../../common/recent-history.ts';
import type { AtArrival, AtEvent, AtStep, FocusSpec, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { count, joined, narration, stateIn, whyUnanswered } from '../../toolkit.ts';
import { ownerOf } from '../algorithm/identifiers.ts';
import { ownsKey, precedesKey } from '../algorithm/lookup.ts';
import { closerPredecessor, closerSuccessor } from '../algorithm/maintenance.ts';
import {
  type Answer,
  type List,
  type Lookup,
  lastStep,
  type messages,
  payloadAt,
  type steps,
} from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';
import { membersAmong, ringsOf } from '../claims/ring.ts';
import { tellClient } from './work.ts';

export const tell = narration<typeof messages, typeof steps>({
  arrivals: { Lookup: ofDeadEnd },
  steps: {
    forward: ofForward,
    found: ofAnswer,
    join: ({ who, detail }) => ({
      text: say`<now>${who} joins</now> with ${detail.successors[0]} as its successor. It must still make itself known.`,
      title: `${who} joins`,
      focus: { chain: 1, effects: false },
    }),
    successors: ofSuccessors,
    predecessor: ({ who, detail }) => ({
      text: say`${detail.node} has <now>notified ${who}</now>, and becomes its predecessor: the node before it.`,
      title: `${who} is notified`,
      plain: say`${detail.node} has notified ${who}, which takes it as its predecessor.`,
      rule: closerPredecessor,
      focus: { chain: 0, effects: false, also: [{ type: 'Notify', from: detail.node, to: who }] },
    }),
    suspect: ({ who, detail }) => ({
      text: say`${who} has <fault>no answer from ${detail.node}</fault> when its timer fires, so it takes that node for dead.`,
      title: `${detail.node} is silent`,
      focus: unanswered(who, detail.node),
    }),
  },
  events: {
    send: ofRequest,
    step: tellClient,
    timer: tellClient,
  },
});

function unanswered(from: ProcessId, to: ProcessId): FocusSpec {
  const question = { type: ['Lookup', 'GetNeighbours'], from, to };
  return { chain: 0, also: [question], fault: question };
}

function ofRequest({ event, past }: AtEvent<'send'>): Telling | undefined {
  const lookup = payloadAt('Lookup', past, event.id);
  if (lookup === undefined || lookup.path.length > 0 || isCausedByTimer(past, event.id, 'requestTimeout'))
    return undefined;
  const { origin, key, purpose } = lookup;
  if (isCausedByTimer(past, event.id, 'retryJoin'))
    return {
      text: say`${origin} has not joined yet, and asks again who owns key ${key}.`,
      title: `${origin} asks again`,
    };
  const now = say`asks who owns key ${key}`;
  return {
    text:
      purpose === 'join'
        ? say`${origin} wants to join. It <now>${now}</now>: it needs that node as its successor.`
        : say`${origin} <now>${now}</now>. The owner is the first node at or after the key, clockwise.`,
    title: `Who owns ${key}?`,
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

function ofDeadEnd({ who, payload: { key, purpose }, decided }: AtArrival<Lookup>): Telling | undefined {
  if (purpose === 'finger' || decided(precedesKey)?.result !== false) return undefined;
  const text = say`${who} finds neither an owner nor a next node for key ${key}, so it drops the lookup.`;
  return { text, title: 'A dead end', weight: 'harm', despite: [ownsKey, precedesKey] };
}

/** The timeout that makes a node route a lookup anew. */
function tellHopTimeout({ who, event, past }: Occasion): Words | undefined {
  const silent = isCausedByTimer(past, event.id, 'hop') ? lastStep('suspect', past)?.detail.node : undefined;
  return silent && say`${who} times out, and takes ${silent} for dead.`;
}

function ofForward(at: AtStep<Lookup & { readonly to: ProcessId }>): Telling {
  const { who, detail: lookup, world } = at;
  const { key, to, path, purpose } = lookup;
  const now = say`passes the lookup to ${to}`;
  const timeout = tellHopTimeout(at);
  const usual = stateIn(node, world(), who)?.options.fingers
    ? say`${who} has a few shortcuts, its fingers. It <now>${now}</now>, the last finger before key ${key}.`
    : say`${who} has no shortcuts, so it <now>${now}</now>, its successor.`;
  return {
    ...(timeout && whyUnanswered(at)),
    text: timeout ? say`${timeout} It <now>${now}</now> instead.` : usual,
    plain: joined([timeout, say`${who} ${now}.`]),
    title: timeout ? `Detour to ${to}` : `Hop ${path.length}: ${to}`,
    weight: purpose !== 'client' ? 'detail' : timeout ? 'key' : 'turn',
    rule: precedesKey,
    focus: hopsOf({ ...lookup, path: [...path, to] }),
  };
}

function ofAnswer(at: AtStep<Answer>): Telling {
  const { who, detail: answer, world } = at;
  const timeout = tellHopTimeout(at);
  const { key, owner, path, purpose } = answer;
  const state = stateIn(node, world(), who);
  const right = ownerOf(key, [...membersAmong(world().processes).keys()]);
  const link = state?.successors[0] === owner ? 'successor' : 'finger';
  const shared = { title: `${who} names ${owner}`, rule: ownsKey, focus: hopsOf(answer) };
  if (owner !== right) {
    const fault = say`${who} names its ${link === 'finger' ? 'finger (shortcut)' : link} ${owner}`;
    const settled = say`the owner is ${right}`;
    const weight = purpose === 'client' ? 'harm' : 'turn';
    return {
      ...shared,
      text: timeout
        ? say`${timeout} <fault>${fault}</fault> as the owner of key ${key}, but <settled>${settled}</settled>.`
        : say`<fault>${fault}</fault> as the owner of key ${key}. But <settled>${settled}</settled>, the first live member at or after the key.`,
      despite: [ownsKey],
      // The same node may have named its successor rightly before, and a repeated title is not told.
      ...(link === 'successor' && { title: 'A wrong owner' }),
      weight,
    };
  }
  const now = count(path.length - 1, 'hop');
  const settled = say`${owner} owns key ${key}`;
  const how = state?.options.fingers
    ? 'Each node forwards to its last finger (shortcut) before the key.'
    : 'Without shortcuts, a lookup walks from node to node.';
  const way = timeout || (path.length === 1 ? '' : how);
  const plain = say`After <now>${now}</now>, ${who} sees that its ${link} <settled>${settled}</settled>.`;
  return {
    ...shared,
    text: joined([way, plain]),
    assumes: [precedesKey],
    plain,
    weight: purpose === 'client' ? 'key' : 'turn',
  };
}

function ofSuccessors(at: AtStep<List & { readonly before: ProcessId | null }>): Telling | undefined {
  const { who, world, decided } = at;
  const { successors, before } = at.detail;
  const [first] = successors;
  if (before === null || first === before) return undefined;
  if (first === undefined) {
    const text = say`With no answer from ${before}, <fault>${who} has no successor left</fault>. A node without one drops every lookup.`;
    return { text, title: 'The ring breaks', weight: 'harm', focus: unanswered(who, before) };
  }
  // Only a node that has an answer asks this rule. Any other has timed out.
  if (decided(closerSuccessor) !== undefined) {
    const settled = say`takes ${first} as its successor`;
    return {
      text: say`${who} asks ${before} for its predecessor, and learns that ${first} stands between them. So ${who} <settled>${settled}</settled>.`,
      title: `${who} finds ${first}`,
      assumes: [closerSuccessor],
      plain: say`${who} ${settled}, in place of ${before}.`,
      weight: 'key',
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
  const fault = say`no answer from ${before}`;
  const now = say`goes on with ${first}`;
  const rings = ringsOf(membersAmong(world().processes)).length;
  const splits = rings > 1 && rings > ringsBefore(at, before);
  return {
    text: say`${who} has <fault>${fault}</fault>, so it <now>${now}</now>, the next in its successor list.${splits ? say` There are now ${rings} separate rings.` : ''}`,
    title: splits ? 'The ring splits' : `${who} skips ${before}`,
    weight: splits ? 'harm' : 'key',
    focus: { ...unanswered(who, before), rows: ['successors'] },
  };
}

/** The number of rings if the node still had its former successor. */
function ringsBefore({ who, world }: Occasion, former: ProcessId): number {
  const members = new Map(membersAmong(world().processes));
  const state = members.get(who);
  if (state) members.set(who, { ...state, successors: [former, ...state.successors] });
  return ringsOf(members).length;
}

/** The sentence of the moment: which keys move, and why. */

import { listOf } from '../../../core/base/words.ts';
import {
  type ProcessId,
  type Scenario,
  stateIn,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { wipedAt } from '../../common/past-events.ts';
import { type Controller, controller } from '../algorithm/controller.ts';
import { changeText, type Entry, keysText, stepOf } from '../algorithm/messages.ts';
import { type Change, hashOf, movesOf, ownerAmong, percentOf } from '../algorithm/placement.ts';
import { server, serves } from '../algorithm/server.ts';
import { keysOf } from '../figures/scene.ts';
import { handoverWait, tellClient } from './work.ts';

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  const step = stepOf(event);
  if (event.kind === 'timer' && event.timer === 'resend') {
    const wait = handoverWait(event.process ?? '', world());
    return (
      wait && { text: `${wait.text} The order is sent again.`, title: 'The order is repeated', focus: { chain: 0 } }
    );
  }
  if (step === undefined) return tellClient(event, world, past);
  const who = step.process;
  switch (step.name) {
    case 'change': {
      const now = changeText(step.detail);
      const text = `${who} begins to ${now}. ${percentOf(step.detail.hashes)} of all hashes get a new owner.`;
      return { text, title: `Order: ${now}`, phrases: { now }, focus: { chain: 0 } };
    }
    case 'give': {
      const now = `sends ${keysText(step.detail.keys)} away`;
      const text = stateIn(server, world(), who)?.servesWhileMoving
        ? `${who} ${now}, but goes on serving.`
        : `${who} stops serving the hashes that it loses, and ${now}.`;
      return { text, title: `${who} sends keys`, phrases: { now }, focus: { chain: 0 } };
    }
    case 'take': {
      const conflict = ofTwoOwners(who, step.detail.from, step.detail.keys, world());
      if (conflict !== undefined) return conflict;
      const now = `${keysText(step.detail.keys)} from ${step.detail.from}`;
      const text = `${who} stores ${now}, and now serves those hashes.`;
      return { text, title: `${who} takes over`, phrases: { now }, focus: { chain: 1, effects: false } };
    }
    case 'delete': {
      if (step.detail.keys.length === 0) return undefined;
      const now = `${step.detail.to} has confirmed`;
      const text = `${now}, so ${who} deletes ${keysText(step.detail.keys)}.`;
      return { text, title: 'Old copies go', phrases: { now }, focus: { chain: 1, effects: false } };
    }
    case 'changed': {
      const state = stateIn(controller, world(), who);
      if (state?.change.epoch !== step.detail.epoch) return undefined;
      return { ...ofChange(world(), state), weight: scenario.clients.length === 0 ? 'key' : 'turn' };
    }
    case 'write':
    case 'read':
      return ofAccess(who, step.name, step.detail, world());
    case 'refuse':
      return ofRefusal(who, step.detail.key, step.detail.client, world(), wipedAt({ scenario, trace: past }, who) >= 0);
  }
}

function ofTwoOwners(who: ProcessId, from: ProcessId, keys: readonly string[], world: World): Telling | undefined {
  const [giver, taker] = [from, who].map((id) => stateIn(server, world, id));
  const shared = keys.filter((key) => giver && taker && serves(giver, key) && serves(taker, key));
  if (shared.length === 0) return undefined;
  const changed = shared.find((key) => giver?.entries.get(key)?.value !== taker?.entries.get(key)?.value);
  const write =
    changed === undefined ? '' : ` Only ${from} has the write ${changed}=${giver?.entries.get(changed)?.value}.`;
  return {
    text: `${from} sent ${keysText(shared)} to ${who} but went on serving, so there are two owners.${write}`,
    title: 'Two owners',
    weight: 'harm',
    phrases: { fault: 'two owners' },
    focus: { chain: 1, effects: false },
  };
}

/** What the latest change has moved. */
function ofChange(world: World, control: Controller): Telling {
  const { change, placement } = control;
  const keys = keysOf(world, control);
  const moves = movesOf(placement, change);
  const named = (end: 'from' | 'to') => {
    const ids = [...new Set(moves.map((move) => move[end]))].sort();
    return ids.length === 0 || ids.length > 2 ? `${ids.length} servers` : listOf(ids);
  };
  const now = `${keys.filter((key) => key.moves).length} of ${keys.length} keys moved`;
  const added = change.after.find((id) => !change.before.includes(id));
  const removed = change.before.find((id) => !change.after.includes(id));
  const arcs = placement.virtualNodes > 1 ? 'arcs' : 'arc';
  const onRing =
    added === undefined
      ? `${removed} left, and its ${arcs} went to ${named('to')}`
      : `${added} joined, and took its ${arcs} from ${named('from')}`;
  const virtual =
    placement.virtualNodes > 1 ? `Each server has ${placement.virtualNodes} positions (virtual nodes). ` : '';
  const most = Math.max(...statesIn(server, world).map(({ hashes }) => hashes.length));
  const rest = added === undefined ? `The busiest now serves ${percentOf(most)}.` : 'The others stay.';
  const where = (sent: { readonly change: Change; readonly entries: readonly Entry[] }) =>
    sent.change.epoch === change.epoch && sent.entries.length > 0;
  return {
    text:
      placement.rule === 'ring'
        ? `${virtual}${onRing}: ${now}. ${rest}`
        : `${added ? `${added} joined` : `${removed} left`}, so a key’s owner is now its hash mod ${change.after.length}, not mod ${change.before.length}: ${now} (the filled ones).`,
    title: now,
    phrases: { now },
    focus: { chain: 0, effects: false, also: [{ type: 'Keys', where }] },
  };
}

function ofAccess(
  who: ProcessId,
  kind: 'read' | 'write',
  { key, value }: { readonly key: string; readonly value: string | null },
  world: World,
): Telling {
  const now = `${kind === 'read' ? 'answers' : 'stores'} ${key}=${value ?? 'nothing'}`;
  const state = stateIn(server, world, who);
  const isSentAway = state !== undefined && ownerAmong(state.placement, state.change.after)(hashOf(key)) !== who;
  return {
    text: isSentAway
      ? `${who} ${now}, although it has already sent ${key} to its new owner.`
      : `The key ${key} has the hash ${hashOf(key)}, which ${who} serves. It ${now}.`,
    title: `A ${kind} of ${key}`,
    phrases: { now },
    focus: { chain: 1 },
  };
}

function ofRefusal(who: ProcessId, key: string, client: ProcessId, world: World, isWiped: boolean): Telling {
  const lack = isWiped ? `${who} does not serve ${key} now` : `The key ${key} has not reached ${who} yet`;
  const state = stateIn(server, world, who);
  const owner = state && ownerAmong(state.placement, state.change.after)(hashOf(key));
  const isMoving = !statesIn(server, world).some((one) => serves(one, key));
  const where = ({ entries }: { readonly entries: readonly Entry[] }) => entries.some((one) => one.key === key);
  return {
    text:
      owner === who || state?.change.epoch === 0
        ? `${lack}, so it refuses. ${client} must try again later.`
        : `The key ${key} ${isMoving ? 'is moving' : 'belongs'} to ${owner}. ${who} refuses, and tells ${client} the new list of servers.`,
    title: `${who} refuses`,
    weight: 'key',
    phrases: { fault: 'refuses' },
    focus: { chain: 1, also: isMoving ? [{ type: 'Keys', where }] : [], fault: { type: 'NotHere' }, key: 'NotHere' },
  };
}

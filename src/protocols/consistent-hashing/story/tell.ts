/** The sentence of the moment: which keys move, and why. */

import { say } from '#say';
import type { AtEvent, AtStep, ProcessId, Telling } from '../../toolkit.ts';
import { listOf, narration, stateIn, statesIn } from '../../toolkit.ts';
import { controller, mayBegin } from '../algorithm/controller.ts';
import {
  type Access,
  changeText,
  type Epoch,
  type Keys,
  keysText,
  type messages,
  type Of,
  type steps,
} from '../algorithm/messages.ts';
import { hashOf, movesOf, percentOf } from '../algorithm/placement.ts';
import { keysAreNew, ownerIn, server, serves, stopsServing } from '../algorithm/server.ts';
import { busiestShare, keysOf } from './keys.ts';
import { handoverWait, tellClient } from './work.ts';

const ARRIVAL = { chain: 1, effects: false };

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    change({ who, detail }) {
      const now = changeText(detail);
      const text = say`${who} begins to <now>${now}</now>. ${percentOf(detail.hashes)} of all hashes get a new owner.`;
      return { text, title: `Order: ${now}`, despite: [mayBegin], focus: { chain: 0 } };
    },
    give({ who, detail, decided }) {
      const now = say`sends ${keysText(detail.keys)} away`;
      const text = decided(stopsServing)?.result
        ? say`${who} stops serving the hashes that it loses, and <now>${now}</now>.`
        : say`${who} <now>${now}</now>, but goes on serving.`;
      return { text, title: `${who} sends keys`, rule: stopsServing, focus: { chain: 0 } };
    },
    take: ofTake,
    delete({ who, detail: { keys, to } }) {
      if (keys.length === 0) return undefined;
      return {
        text: say`<now>${to} has confirmed</now>, so ${who} deletes ${keysText(keys)}.`,
        title: 'Old copies go',
        focus: ARRIVAL,
      };
    },
    changed: ofChanged,
    write: (at) => ofAccess(at, 'write'),
    read: (at) => ofAccess(at, 'read'),
    refuse: ofRefusal,
  },
  events: { step: tellClient, timer: ofTimer },
});

function ofTimer(at: AtEvent<'timer'>): Telling | undefined {
  const { who, event, world } = at;
  if (event.timer !== 'resend') return tellClient(at);
  const wait = handoverWait(who, world());
  return (
    wait && { text: say`${wait.text} The order is sent again.`, title: 'The order is repeated', focus: { chain: 0 } }
  );
}

function ofTake({ who, detail: { from, keys }, world }: AtStep<Keys & { readonly from: ProcessId }>): Telling {
  const [giver, taker] = [from, who].map((id) => stateIn(server, world(), id));
  const shared = keys.filter((key) => giver && serves(giver, key));
  if (shared.length === 0) {
    return {
      text: say`${who} stores <now>${keysText(keys)} from ${from}</now>, and now serves those hashes.`,
      title: `${who} takes over`,
      // An empty handover must not hide another of the same instant.
      weight: keys.length === 0 ? 'detail' : 'turn',
      despite: [keysAreNew],
      focus: ARRIVAL,
    };
  }
  const changed = shared.find((key) => giver?.entries.get(key)?.value !== taker?.entries.get(key)?.value);
  const write =
    changed === undefined ? '' : say` Only ${from} has the write ${changed}=${giver?.entries.get(changed)?.value}.`;
  return {
    text: say`${from} sent ${keysText(shared)} to ${who} but went on serving, so there are <fault>two owners</fault>.${write}`,
    title: 'Two owners',
    assumes: [mayBegin, keysAreNew],
    plain: say`${from} and ${who} both serve ${keysText(shared)}.`,
    weight: 'harm',
    focus: ARRIVAL,
  };
}

/** What the latest change has moved. */
function ofChanged({ who, detail, scenario, world }: AtStep<Epoch>): Telling | undefined {
  const control = stateIn(controller, world(), who);
  if (control?.change.epoch !== detail.epoch) return undefined;
  const { change, placement } = control;
  const keys = keysOf(world(), control);
  const moves = movesOf(placement, change);
  const named = (end: 'from' | 'to') => {
    const ids = [...new Set(moves.map((move) => move[end]))].sort();
    return ids.length === 0 || ids.length > 2 ? say`${ids.length} servers` : listOf(ids);
  };
  const now = say`${keys.filter((key) => key.moves).length} of ${keys.length} keys moved`;
  const added = change.after.find((id) => !change.before.includes(id));
  const removed = change.before.find((id) => !change.after.includes(id));
  const arcs = placement.virtualNodes > 1 ? 'arcs' : 'arc';
  const onRing =
    added === undefined
      ? say`${removed} left, and its ${arcs} went to ${named('to')}`
      : say`${added} joined, and took its ${arcs} from ${named('from')}`;
  const virtual =
    placement.virtualNodes > 1 ? say`Each server has ${placement.virtualNodes} positions (virtual nodes). ` : '';
  const rest = added === undefined ? say`The busiest now serves ${busiestShare(world())}.` : 'The others stay.';
  const where = (sent: Of<'Keys'>['payload']) => sent.change.epoch === change.epoch && sent.entries.length > 0;
  return {
    text:
      placement.rule === 'ring'
        ? say`${virtual}${onRing}: <now>${now}</now>. ${rest}`
        : say`${added ? say`${added} joined` : say`${removed} left`}, so a key’s owner is now its hash mod ${change.after.length}, not mod ${change.before.length}: <now>${now}</now> (the filled ones).`,
    title: placement.rule === 'ring' ? now : `Mod n: ${now}`,
    assumes: [mayBegin, keysAreNew],
    weight: scenario.clients.length === 0 ? 'key' : 'turn',
    focus: { chain: 0, effects: false, also: [{ type: 'Keys', where }] },
  };
}

function ofAccess({ who, detail: { key, value }, world }: AtStep<Access>, kind: 'read' | 'write'): Telling {
  const now = `${kind === 'read' ? 'answers' : 'stores'} ${key}=${value ?? 'nothing'}`;
  const state = stateIn(server, world(), who);
  const isSentAway = state !== undefined && ownerIn(state, key) !== who;
  return {
    text: isSentAway
      ? say`${who} <now>${now}</now>, although it has already sent ${key} to its new owner.`
      : say`The key ${key} has the hash ${hashOf(key)}, which ${who} serves. It <now>${now}</now>.`,
    title: `A ${kind} of ${key}`,
    assumes: isSentAway ? [mayBegin, keysAreNew] : [],
    focus: { chain: 1 },
  };
}

function ofRefusal({ who, detail, world }: AtStep<{ readonly key: string; readonly client: ProcessId }>): Telling {
  const { key, client } = detail;
  const state = stateIn(server, world(), who);
  const owner = state && ownerIn(state, key);
  const serving = statesIn(server, world()).filter((one) => serves(one, key));
  const isMoving = serving.length === 0;
  const place =
    isMoving || serving.some(({ id }) => id === owner)
      ? say`The key ${key} ${isMoving ? 'is moving' : 'belongs'} to ${owner}`
      : say`${who} believes that ${key} belongs to ${owner}, but ${serving[0]?.id} serves it`;
  const where = ({ entries }: Of<'Keys'>['payload']) => entries.some((one) => one.key === key);
  return {
    text:
      owner === who || state?.change.epoch === 0
        ? say`${who} does not serve ${key} now, so it <fault>refuses</fault>. ${client} must try again later.`
        : say`${place}. ${who} <fault>refuses</fault>, and tells ${client} its list of servers.`,
    title: `${who} refuses`,
    why: say`It does not serve ${key} now.`,
    assumes: [mayBegin, keysAreNew],
    plain: say`${who} does not serve ${key}, so it refuses.`,
    weight: 'key',
    focus: { chain: 1, also: isMoving ? [{ type: 'Keys', where }] : [], fault: { type: 'NotHere' }, key: 'NotHere' },
  };
}

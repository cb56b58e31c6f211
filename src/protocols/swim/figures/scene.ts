/** What each node's list says about the nodes in doubt, beside the truth. */

import type { Card, EventId, ProcessId, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, livingStates, stateOf, statesIn } from '../../toolkit.ts';
import { entryOf, hasLeft, type Member } from '../algorithm/list.ts';
import { member } from '../algorithm/member.ts';
import { payloadAt, type Status, type Update } from '../algorithm/messages.ts';

/** More nodes in doubt have no row each. */
const MAX_ROWS = 2;
const COLORS: Readonly<Record<Status, string>> = { alive: 'leading', suspect: 'seeking', dead: 'fault' };

export function scene(world: World, { scenario }: RunSoFar): Scene {
  const entries = statesIn(member, world).flatMap(({ list }) => list);
  const doubted = new Set(entries.filter(isNews).map((entry) => entry.member));
  const present = presentMembers(world);
  // Incarnation numbers play no part until a node has raised its own.
  const hasNumbers = entries.some(({ incarnation }) => incarnation > 0);
  return {
    crowd: { legend: [{ mark: 'under way', label: 'still on its way' }] },
    cards: cardsOf(world, ({ id, status, snapshot }): Card => {
      const state = stateOf(member, snapshot);
      if (state === undefined || status === 'crashed') return {};
      const wasPaused = scenario.faults.some((one) => one.kind === 'pause' && one.process === id && one.at < world.at);
      if (hasLeft(state))
        return { role: 'has left the group', tone: 'fault', note: wasPaused ? 'was paused' : undefined };
      const own = hasNumbers ? `incarnation #${entryOf(state, id).incarnation}` : '';
      const role = doubted.has(id) ? own : 'believes:';
      return { role, rows: rowsOf(state, doubted, hasNumbers), tone: 'following', ...standing(state, present) };
    }),
  };
}

/** An update is shown with its incarnation, which decides whether it wins. */
export function sceneCaption(send: EventId, { scenario, trace }: RunSoFar): string | undefined {
  const [update, ...more] = (payloadAt('Ping', trace, send) ?? payloadAt('Ack', trace, send))?.updates ?? [];
  if (update === undefined || more.length > 0 || (update.status === 'dead' && !scenario.options.rejoin))
    return undefined;
  return `${trace.word(send).toLowerCase()} + ${update.member} ${update.status} #${update.incarnation}`;
}

/** The nodes that are neither crashed nor have left. */
export function presentMembers(world: World): readonly Member[] {
  return livingStates(member, world).filter((state) => !hasLeft(state));
}

function isNews({ status, incarnation }: Update): boolean {
  return status !== 'alive' || incarnation > 0;
}

function rowsOf({ id, list, options }: Member, doubted: ReadonlySet<ProcessId>, hasNumbers: boolean): readonly Row[] {
  if (doubted.size === 0) return [{ label: 'all others are', cells: ['alive'] }];
  const others = list.filter((entry) => entry.member !== id && doubted.has(entry.member));
  if (others.length > MAX_ROWS)
    return (['suspect', 'dead'] as const).map((label) => ({
      label,
      cells: others
        .filter(({ status }) => status === label)
        .map((entry) => ({ text: entry.member.replace(/^S(?=\d+$)/, ''), color: COLORS[label] })),
    }));
  return others.map((entry) => {
    const isFinal = entry.status === 'dead' && !options.rejoin;
    const text = isFinal || !hasNumbers ? entry.status : `${entry.status} #${entry.incarnation}`;
    return { label: `${entry.member} is`, cells: [{ text, color: isNews(entry) ? COLORS[entry.status] : 'neutral' }] };
  });
}

/** What the others think of the node. */
function standing(state: Member, present: readonly Member[]): Card {
  const { incarnation } = entryOf(state, state.id);
  const opinions = present.map((other) => entryOf(other, state.id));
  const suspicions = opinions.filter(({ status }) => status === 'suspect');
  const removals = opinions.filter(({ status }) => status === 'dead');
  if (removals.some((one) => !state.options.rejoin || one.incarnation >= incarnation))
    return { tone: 'fault', note: 'removed, but not down' };
  if (removals.length > 0) return { tone: 'leading', note: 'refutes its removal' };
  if (suspicions.some((one) => one.incarnation >= incarnation))
    return { tone: 'seeking', note: 'alive, but suspected' };
  return suspicions.some((one) => one.incarnation < incarnation)
    ? { tone: 'leading', note: 'refutes: “I am alive”' }
    : {};
}

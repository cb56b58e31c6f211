/** Each server's latest slots: what is accepted in which ballot, what is chosen, and where the holes are. */

import { type ProcessState, type RunSoFar, stateOf, statesIn, type World } from '../../core/sim/define.ts';
import { type Card, type Cell, cardsOf, clientCard, firstInMiddle, type Scene } from '../../draw/scene/parts.ts';
import { isBelow } from '../consensus/ballot.ts';
import { commandText, isSameCommand } from './messages.ts';
import { server } from './server.ts';
import { type Server, slotsBetween } from './state.ts';

/** All cards show the same latest slots. */
const SHOWN = 20;

export function scene(world: World, { trace, scenario }: RunSoFar): Scene {
  const servers = statesIn(server, world);
  const first = Math.max(1, ...servers.map((one) => endOf(one) - SHOWN));
  return {
    logs: {
      of: firstInMiddle(scenario.processes),
      ruler: 'slot',
      first,
      subscript: showsBallots(servers) ? 'ballot' : undefined,
      at: { Accept: 'slot', Accepted: 'slot' },
      key: [
        { text: 'chosen', style: 'solid', color: 'leading' },
        { text: 'accepted, not yet known to be chosen', style: 'dashed' },
      ],
    },
    cards: cardsOf(world, (process) => {
      const state = stateOf(server, process.snapshot);
      return state === undefined ? clientCard(process, trace) : serverCard(state, process, first, servers);
    }),
  };
}

function serverCard(state: Server, { status }: ProcessState, first: number, servers: readonly Server[]): Card {
  const { promised, promises, next } = state;
  const role = next > 0 ? 'leader' : promises.length > 0 ? 'candidate' : 'follower';
  const slots = slotsBetween(first, endOf(state));
  const disputed = slots.find((slot) => servers.some((other) => disagree(state, other, slot)));
  const note = disputed === undefined ? noteOf(state, slots, servers) : `disagrees on slot ${disputed}`;
  return {
    tone: disputed === undefined ? undefined : 'fault',
    role,
    rows: [
      { label: 'log', cells: slots.map((slot) => slotCell(state, slot, servers)), stable: true },
      { label: 'ballot', value: promised?.round ?? null, stable: true },
    ],
    note: status === 'up' ? note : undefined,
  };
}

function showsBallots(servers: readonly Server[]): boolean {
  return servers.some(({ promised }) => (promised?.round ?? 0) > 1);
}

/** Dashed until the server knows that the value is chosen. It can learn a value that it never accepted. */
function slotCell(state: Server, slot: number, servers: readonly Server[]): Cell {
  const known = state.chosen.get(slot);
  const proposal = state.accepted.get(slot);
  const entry = known ?? proposal;
  if (entry === undefined) return { text: 'hole', color: 'fault' };
  const hasBallot = showsBallots(servers) && proposal !== undefined && isSameCommand(proposal.command, entry.command);
  const words = { text: commandText(entry.command), subscript: hasBallot ? proposal.ballot.round : undefined };
  if (known === undefined) return { ...words, style: 'dashed' };
  return {
    ...words,
    style: 'solid',
    color: servers.some((other) => disagree(state, other, slot)) ? 'fault' : 'leading',
  };
}

function disagree(one: Server, other: Server, slot: number): boolean {
  const [a, b] = [one.chosen.get(slot), other.chosen.get(slot)];
  return a !== undefined && b !== undefined && !isSameCommand(a.command, b.command);
}

function noteOf(state: Server, slots: readonly number[], servers: readonly Server[]): string | undefined {
  const { chosen, applied, promised, next } = state;
  if (chosen.length > applied + 1) return `slot ${chosen.length - 1} waits for slot ${applied + 1}`;
  if (next > 0 && promised !== null && servers.some((other) => other.next > 0 && isBelow(promised, other.promised)))
    return 'replaced, and does not know it';
  const last = chosen.get(applied)?.command ?? null;
  const isRepeat =
    last !== null && slots.some((slot) => slot < applied && isSameCommand(chosen.get(slot)?.command ?? null, last));
  if (!isRepeat) return undefined;
  return `${commandText(last)} applied ${state.self.flaws.includes('no-sessions') ? 'twice' : 'only once'}`;
}

/** The slot after the last one that the server holds. */
function endOf({ accepted, chosen }: Server): number {
  return Math.max(accepted.length, chosen.length);
}

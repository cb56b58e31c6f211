/** Each server's latest slots: what is accepted in which ballot, what is chosen, and where the holes are. */

import { isBelow } from '../../consensus/algorithm/ballot.ts';
import type { Card, Cell, EventId, ProcessState, RunSoFar, Scene, Span, Trace, World } from '../../toolkit.ts';
import { cardsOf, clientCard, firstInMiddle, stateOf, statesIn } from '../../toolkit.ts';
import { commandText, isSameCommand, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import { type Server, slotsBetween } from '../algorithm/state.ts';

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
      return state === undefined ? clientCard(process, trace) : serverCard(state, process, first, servers, trace);
    }),
  };
}

/** In the picture, the column says which slot a message is for. */
export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const proposal = payloadAt('Accept', trace, send);
  if (proposal !== undefined) return `accept ${commandText(proposal.command)}`;
  const command = payloadAt('Request', trace, send);
  if (command?.op === 'write') return `write ${commandText(command)}`;
  const [reported, ...more] = payloadAt('Promise', trace, send)?.accepted ?? [];
  if (reported && more.length === 0) return `promise: has ${commandText(reported.command)}`;
  const prepare = payloadAt('Prepare', trace, send);
  if (prepare !== undefined) return `prepare ballot ${prepare.ballot.round}`;
  return trace.word(send) === 'Accepted' ? 'accepted' : undefined;
}

function serverCard(
  state: Server,
  { status }: ProcessState,
  first: number,
  servers: readonly Server[],
  trace: Trace,
): Card {
  const { promised, promises, next } = state;
  const role = next > 0 ? 'leader' : promises.length > 0 ? 'candidate' : 'follower';
  const slots = slotsBetween(first, endOf(state));
  const disputed = slots.find((slot) => servers.some((other) => disagree(state, other, slot)));
  const note = disputed === undefined ? noteOf(state, servers) : `disagrees on slot ${disputed}`;
  return {
    tone: disputed === undefined ? undefined : 'fault',
    role,
    rows: [
      {
        label: 'log',
        cells: slots.map((slot) => slotCell(state, slot, servers)),
        span: spanOf(state, slots, trace),
        stable: true,
      },
      { label: 'ballot', value: promised?.round ?? null, stable: true },
    ],
    note: status === 'up' ? note : undefined,
  };
}

/** Points out a repeated command, or a slot for which the server has accepted two values. */
function spanOf({ self, accepted, chosen, applied }: Server, slots: readonly number[], trace: Trace): Span | undefined {
  const recent = { process: self.id, latest: SHOWN };
  const accepts = stepsIn('accept', trace, recent).map(({ detail }) => detail);
  const labelOf = (slot: number) => {
    const known = chosen.get(slot);
    const proposal = accepted.get(slot);
    const old =
      proposal && accepts.findLast((one) => one.slot === slot && !isSameCommand(one.command, proposal.command));
    if (old && !known) return `replaces ${commandText(old.command)} of ballot ${old.ballot.round}`;
    if (old && known && isSameCommand(old.command, known.command)) return `accepts ${commandText(proposal.command)}`;
    const isRepeat =
      known?.command &&
      slots.some((one) => one < slot && isSameCommand(chosen.get(one)?.command ?? null, known.command));
    if (!isRepeat || slot > applied) return undefined;
    return stepsIn('skip', trace, recent).some(({ detail }) => detail.slot === slot)
      ? 'a retry: skipped'
      : 'applied again';
  };
  return slots
    .slice(-2)
    .flatMap((slot) => {
      const label = labelOf(slot);
      return label ? [{ from: slots.indexOf(slot), to: slots.indexOf(slot) + 1, label }] : [];
    })
    .at(-1);
}

function showsBallots(servers: readonly Server[]): boolean {
  return servers.some(({ accepted }) =>
    accepted.slice(Math.max(0, accepted.length - SHOWN)).some((one) => one && one.ballot.round > 1),
  );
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

function noteOf(state: Server, servers: readonly Server[]): string | undefined {
  const { chosen, applied, promised, next } = state;
  if (chosen.length > applied + 1) return `slot ${chosen.length - 1} waits for slot ${applied + 1}`;
  if (next > 0 && promised !== null && servers.some((other) => other.next > 0 && isBelow(promised, other.promised)))
    return 'replaced, and does not know it';
  return undefined;
}

/** The slot after the last one that the server holds. */
function endOf({ accepted, chosen }: Server): number {
  return Math.max(accepted.length, chosen.length);
}

/** Lists the moves that the user can make next while the run is held. */

import type { Address, ProcessId, Request, Scenario, TrueTime } from '../model/scenario.ts';
import { isRuleDisabled } from '../sim/network/transport/sending.ts';
import { promptsOf } from '../sim/protocol/runtime.ts';
import type { ProtocolDefinition } from '../sim/protocol.ts';
import type { Flight, ProcessState, World } from '../sim/world.ts';
import { holdAt, lastMoveAt, nextRequest, STEP } from './play.ts';
import { withNextRequestAt, withRoomForMove } from './room-for-moves.ts';

/**
 * An action of the user. `ask` starts a client's next operation. The other kinds become a `Fault` of the scenario once
 * `withMove` gives them a time. `keep` duplicates a message: it is delivered, and a copy stays in flight.
 */
export type Move =
  | { readonly kind: 'deliver' | 'lose'; readonly message: Address; readonly keep?: true }
  | TimerMove
  | { readonly kind: 'crash' | 'restart'; readonly process: ProcessId }
  | { readonly kind: 'ask'; readonly process: ProcessId };

interface TimerMove {
  readonly kind: 'trigger';
  readonly process: ProcessId;
  readonly timer: string;
  /** Selects among pending timers of the same name, from 1. */
  readonly nth?: number;
}

export interface RunSetup {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
}

/** A message, timer, process or operation, and the moves available for it. The default move is first. */
export type Offer = { readonly moves: readonly Move[] } & (
  | { readonly about: 'message'; readonly flight: Flight }
  | {
      /** A prompt is an action that the protocol lets the user start at any time, such as "Send to S2". */
      readonly about: 'timer' | 'prompt' | 'process';
      readonly process: ProcessId;
      readonly peer?: ProcessId | undefined;
    }
  | { readonly about: 'operation'; readonly process: ProcessId; readonly request: Request }
);

export function offersIn(setup: RunSetup, world: World): readonly Offer[] {
  const { scenario } = setup;
  const up = world.processes.filter(({ status }) => status === 'up');
  const operations = up.flatMap(({ id: process }): Offer[] => {
    const request = nextRequest(scenario, process, world.at);
    return request === undefined ? [] : [{ about: 'operation', process, request, moves: [{ kind: 'ask', process }] }];
  });
  const processes = world.processes.flatMap(({ id: process, status, client }): Offer[] => {
    const isDown = status === 'crashed';
    if (isDown ? scenario.model.process === 'crash-stop' : client) return [];
    return [{ about: 'process', process, moves: [{ kind: isDown ? 'restart' : 'crash', process }] }];
  });
  return [...messageOffers(setup, world), ...operations, ...up.flatMap((one) => timerOffers(setup, one)), ...processes];
}

function messageOffers(setup: RunSetup, world: World): readonly Offer[] {
  const { network } = setup.scenario;
  const resends = !isRuleDisabled(setup, 'noRetransmission');
  const isReliable = network.transport !== 'datagram';
  // A message with `behind` is outside the send window, so it cannot be sent yet.
  const awaitingResend = world.undelivered.filter(
    ({ waitsAt, behind }) => resends && waitsAt === 'sender' && behind === undefined,
  );
  // A `superfluous` flight is a copy of a message that the receiver already has.
  const waiting = [...world.flights.filter(({ superfluous }) => superfluous !== true), ...awaitingResend];
  const flights = [...new Map(waiting.map((one) => [one.message, one])).values()].sort((a, b) => a.send - b.send);
  const statusOf = (process: ProcessId) => world.processes.find(({ id }) => id === process)?.status;
  const links = new Set<string>();
  return flights.map((flight): Offer => {
    const { message, from, to } = flight;
    const isNext = !(network.fifo || isReliable) || !links.has(`${from}-${to}`);
    links.add(`${from}-${to}`);
    const canArrive = isNext && statusOf(to) === 'up';
    const moves: readonly (Move | false)[] = [
      canArrive && { kind: 'deliver', message },
      // A reliable link loses only what a crashed sender cannot send again.
      (!isReliable || statusOf(from) === 'crashed') && { kind: 'lose', message },
      canArrive && !isReliable && { kind: 'deliver', message, keep: true },
    ];
    return { about: 'message', flight, moves: moves.filter((move) => move !== false) };
  });
}

function timerOffers({ protocol, scenario }: RunSetup, { id: process, timers }: ProcessState): readonly Offer[] {
  const own = timers.filter(({ ofTransport }) => !ofTransport);
  const names = own.map(({ name }) => name);
  const pending = own.map(({ name: timer, peer }, index): Offer => {
    const nth = names.slice(0, index + 1).filter((name) => name === timer).length;
    return { about: 'timer', process, peer, moves: [{ kind: 'trigger', process, timer, ...(nth > 1 ? { nth } : {}) }] };
  });
  // In user code every timer counts as a prompt, even one that the algorithm has not set. As in `verify`, offer it only
  // if the scenario's author triggers it too, that is, outside a hold.
  const isOffered = (name: string) =>
    protocol.id !== 'custom' ||
    scenario.faults.some(
      (one) => one.kind === 'trigger' && one.process === process && one.timer === name && !holdAt(scenario, one.at),
    );
  const prompts = promptsOf(protocol, process, scenario.processes).filter(
    ({ name }) => !names.includes(name) && isOffered(name),
  );
  return [
    ...pending,
    ...prompts.map(
      ({ name }): Offer => ({ about: 'prompt', process, moves: [{ kind: 'trigger', process, timer: name }] }),
    ),
  ];
}

/** Inserts `move` after the last move at or before `world.at`. Returns the new scenario and the time of the move. */
export function withMove(
  setup: RunSetup,
  world: World,
  move: Move,
): { readonly scenario: Scenario; readonly at: TrueTime } {
  const last = lastMoveAt(setup.scenario, world.at);
  const at = Math.max(last + STEP, move.kind === 'trigger' ? dueAt(setup, world, move) : 0);
  const scenario = withRoomForMove(setup.scenario, last, at);
  if (move.kind === 'ask') return { at, scenario: withNextRequestAt(scenario, move.process, at) };
  return { at, scenario: { ...scenario, faults: [...scenario.faults, { ...move, at }] } };
}

/** The earliest time at which the timer may fire. Firing early would break an algorithm that relies on clocks. */
function dueAt({ protocol, scenario }: RunSetup, world: World, { process, timer, nth = 1 }: TimerMove): TrueTime {
  const reliesOnClocks = protocol.withoutTime === undefined ? protocol.readsClock : !protocol.withoutTime(scenario).ok;
  const timers = world.processes.find(({ id }) => id === process)?.timers ?? [];
  const pending = timers.filter(({ name, ofTransport }) => name === timer && !ofTransport)[nth - 1];
  return reliesOnClocks && pending !== undefined ? pending.dueAt : 0;
}

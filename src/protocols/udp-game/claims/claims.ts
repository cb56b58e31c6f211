/** What a screen may not do: go back. And what it should not do for ever: stand still. */
import type { Claim, EventId, Finding, LiveWorld, ProcessId, Situation, TrueTime } from '../../toolkit.ts';
import {
  broken,
  connectedBothWays,
  inMs,
  own,
  present,
  situationAt,
  stateOf,
  upheld,
  whileTimely,
} from '../../toolkit.ts';
import { detailOf, type Input, isPlayer, messageOf, steps } from '../algorithm/messages.ts';
import { SOURCE, server as serverMachine } from '../algorithm/server.ts';

/** Memory: by player, the snapshot that it was shown last. */
export const neverBack: Claim<Readonly<Record<ProcessId, { readonly number: number; readonly event: EventId }>>> = {
  id: 'never-back',
  claim: 'A player never sees an older snapshot after a newer one.',
  source: SOURCE,
  on: ['show', 'crash'],
  start: {},
  observe(shown, _world, event) {
    const { process = '' } = event;
    const number = detailOf('show', event)?.number;
    const { [process]: _, ...others } = shown;
    if (number === undefined) return [others, undefined];
    const before = own(shown, process);
    if (before === undefined || number >= before.number)
      return [{ ...others, [process]: { number, event: event.id } }, undefined];
    const message = `${process} sees snapshot ${number} after snapshot ${before.number}.`;
    return [shown, broken([before.event, event.id], message)];
  },
};

/** Memory: by player, the input with the highest number that the server has received since it started. */
export const newestInput: Claim<Readonly<Record<ProcessId, Input & { readonly event: EventId }>>> = {
  id: 'newest-input',
  claim: 'The server steers each player by the newest input that it has received.',
  source: 'Lightcone',
  on: ['receive', 'tick', 'crash'],
  start: {},
  observe(newest, world, event) {
    const { process = '' } = event;
    if (isPlayer(process)) return [newest, undefined];
    if (event.kind === 'crash') return [{}, undefined];
    if (event.kind === 'receive') {
      const message = messageOf(event);
      const isNews = message?.type === 'Input' && message.payload.number > (own(newest, event.from)?.number ?? 0);
      return [isNews ? { ...newest, [event.from]: { ...message.payload, event: event.id } } : newest, undefined];
    }
    const { inputs = {} } = stateOf(serverMachine, world.snapshotOf(process)) ?? {};
    const ignored = Object.entries(newest).find(([player, { heading }]) => own(inputs, player)?.heading !== heading);
    if (ignored === undefined) return [newest, undefined];
    const [player, input] = ignored;
    const message = `The newest input of ${player} says ${input.heading > 0 ? 'right' : 'left'}, but ${process} does not move it that way.`;
    return [newest, broken([input.event, event.id], message)];
  },
};

interface Screens {
  /** By player: when it was shown something new. */
  readonly last: Readonly<Record<ProcessId, { readonly at: TrueTime; readonly event: EventId }>>;
  readonly disturbed: TrueTime;
}

/** In ticks: so long may a screen stand still. A stream that has lost much waits longer and longer between its tries. */
const TICKS = 40;

const goesOnInTime: Claim<Screens> = {
  id: 'goes-on',
  claim: 'While server and player are up and connected, the player eventually sees something newer.',
  source: SOURCE,
  on: ['show', 'crash', 'restart', 'pause', 'resume', 'fault'],
  start: { last: {}, disturbed: 0 },
  observe(memory, _world, event) {
    if (event.kind !== 'step') return [{ ...memory, disturbed: event.at }, undefined];
    const last = {
      ...memory.last,
      [present(event.process, 'process of the event')]: { at: event.at, event: event.id },
    };
    return [{ ...memory, last }, undefined];
  },
  conclude: judge,
};

function judge({ last, disturbed }: Screens, world: LiveWorld): Finding | undefined {
  const longest = TICKS * Number(world.option('tick'));
  const players = world.processes.filter(isPlayer);
  const served = players.filter((process) => canSee(world, process));
  const still = served.find((process) => world.now - Math.max(own(last, process)?.at ?? 0, disturbed) > longest);
  if (still !== undefined) {
    const { at, event } = own(last, still) ?? { at: 0, event: undefined };
    const message = `${still} has seen nothing new for ${inMs(world.now - at, 0)}.`;
    return broken(event === undefined ? [] : [event], message);
  }
  return served.length === players.length && world.now - disturbed > longest
    ? upheld('Every player has seen something new lately.')
    : undefined;
}

export const goesOn = whileTimely(goesOnInTime, (world) => (TICKS * Number(world.option('tick'))) / 4);

function canSee(world: LiveWorld, player: ProcessId): boolean {
  const server = present(
    world.processes.find((process) => !isPlayer(process)),
    'server',
  );
  const areUp = [server, player].every((process) => world.statusOf(process) === 'up');
  return areUp && connectedBothWays(world, server, player);
}

export const tooLate = situationAt(steps, 'late', {
  id: 'too-late',
  title: 'A snapshot arrives after a newer one and is dropped',
});

/** A snapshot that comes on the screen this many ticks late shows that the game has stalled. */
const STALLED = 8;

/** Memory: the number of the server's last snapshot. */
export const heldUp: Situation<number> = {
  id: 'old-picture',
  title: `A player shows a snapshot that is ${STALLED} ticks old or more`,
  on: ['tick', 'show'],
  start: 0,
  observe(newest, _world, event) {
    const shown = detailOf('show', event)?.number;
    if (shown === undefined) return [detailOf('tick', event)?.number ?? newest, undefined];
    return [newest, newest - shown >= STALLED ? [event.id] : undefined];
  },
};

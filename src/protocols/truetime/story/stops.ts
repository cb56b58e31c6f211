/** The servers that a check of their clock has stopped, and why. */
import { say } from '#say';
import type { AtStep, Occasion, ProcessId, Telling, World } from '../../toolkit.ts';
import { count, inMs, inReach, joined, listOf, stateIn } from '../../toolkit.ts';
import { truetimeServer } from '../algorithm/machine.ts';
import type { Stop } from '../algorithm/messages.ts';
import { isTooFar, mustStop, offsetLimit } from '../algorithm/offset-check.ts';

export function stoppedIn(world: World): readonly ProcessId[] {
  return world.processes
    .filter(({ id, status }) => status !== 'crashed' && stateIn(truetimeServer, world, id)?.hasStopped)
    .map(({ id }) => id);
}

export function ofStop({ who, event, detail: { far }, world }: AtStep<Stop>): Telling | undefined {
  const options = stateIn(truetimeServer, world(), who)?.options;
  if (options === undefined) return undefined;
  const limit = offsetLimit(options);
  const peers = far.length > 3 ? say`${far.length} other servers` : listOf(far.map(({ peer }) => peer).sort());
  const least = Math.min(...far.map(({ offset }) => Math.abs(offset)));
  const measured =
    far.length > 0 &&
    say`${who} measures a clock offset of ${far.length > 1 ? 'at least ' : ''}${inMs(least)} from ${peers}.`;
  const isRight = clockError(event) <= options.epsilon;
  const fault = 'stops itself';
  return {
    text: joined([
      measured,
      say`The limit is 80 % of 2ε, or ${inMs(limit)}, so it <fault>${fault}</fault>${isRight ? say`, although its own clock is within ε` : ''}.`,
    ]),
    assumes: [isTooFar],
    plain: joined([measured, say`${who} ${fault}.`]),
    title: `${who} stops`,
    why: 'Its clock is too far from those of the others.',
    weight: 'key',
    focus: { chain: 2 },
    rule: mustStop,
  };
}

/** A server with a faulty clock goes on, because too few others can answer its probes. */
export function ofUnconfirmed({ who, event, world, decided }: Occasion): Telling | undefined {
  if (!decided(isTooFar)?.result || decided(mustStop)?.result !== false) return undefined;
  const state = stateIn(truetimeServer, world(), who);
  if (state === undefined || clockError(event) <= state.options.epsilon) return undefined;
  const { length, needed } = witnessesOf(world(), who, state.peers);
  if (length === 0 || length >= needed) return undefined;
  const plain = say`${who} finds its clock too far from ${count(state.far.length, 'other clock')}, but <fault>does not stop</fault>.`;
  return {
    text: say`${plain} It needs ${needed} servers to show that its own is the wrong one, and only ${length} can answer.`,
    assumes: [mustStop],
    plain,
    title: `${who} does not stop`,
    why: 'Too few servers can confirm that its clock is the wrong one.',
    weight: 'key',
    rule: mustStop,
  };
}

/** The servers that go on with a faulty clock, and whose check cannot stop them. */
export function uncheckedIn(world: World): readonly ProcessId[] {
  return world.processes.flatMap(({ id, status, clock }) => {
    const state = status === 'up' ? stateIn(truetimeServer, world, id) : undefined;
    if (!state || state.hasStopped || Math.abs(clock.reading - world.at) <= state.options.epsilon) return [];
    const { length, needed } = witnessesOf(world, id, state.peers);
    return length < needed ? id : [];
  });
}

/** How many peers can answer its probes, and how many must find its clock wrong. */
function witnessesOf(world: World, id: ProcessId, peers: readonly ProcessId[]) {
  const stopped = stoppedIn(world);
  const { length } = inReach(world, id, peers).filter((peer) => !stopped.includes(peer));
  return { length, needed: Math.ceil((peers.length + 1) / 2) };
}

function clockError({ clock, at }: Occasion['event']): number {
  return Math.abs((clock ?? 0) - at);
}

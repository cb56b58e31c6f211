/** The claim that the votes are there for: a crash is noticed. */

import { broken, type Claim, type EventId, own, type ProcessId, stateOf, undecided, upheld } from '../../toolkit.ts';
import { member } from '../algorithm/machine.ts';
import { includes, messageOf } from '../algorithm/messages.ts';
import { SOURCE } from '../algorithm/options.ts';

/** A vote is due after one timeout and one heartbeat interval. So many timeouts count as “never”. */
const TIMEOUTS = 4;

interface Calm {
  /** The last fault, or the last arrival from a process that has crashed. */
  readonly event: EventId;
  /** By process: its first heartbeat round since then. */
  readonly rounds: Readonly<Record<ProcessId, number>>;
  /** By process: the peers whose latest heartbeat was sent when their votes were overdue. */
  readonly heard: Readonly<Record<ProcessId, readonly ProcessId[]>>;
}

/** Time is counted in heartbeats that have arrived, so the claim needs no bound on delays or drift. */
export const crashDeclared: Claim<Calm> = {
  id: 'crash-declared',
  claim: 'A process that stays down is declared dead, provided that a majority goes on exchanging heartbeats.',
  source: SOURCE,
  on: ['fault', 'send', 'receive'],
  start: { event: 0, rounds: {}, heard: {} },
  observe(calm, world, event) {
    if (event.kind !== 'send' && event.kind !== 'receive')
      return [{ event: event.id, rounds: {}, heard: {} }, undefined];
    if (event.type !== 'Heartbeat' || world.processes.every((id) => world.statusOf(id) !== 'crashed'))
      return [calm, undefined];
    const { process = '' } = event;
    const round = messageOf(event)?.payload.round ?? 0;
    if (event.kind === 'send') return [{ ...calm, rounds: { [process]: round, ...calm.rounds } }, undefined];
    const { from } = event;
    if (world.statusOf(from) === 'crashed') return [{ event: event.id, rounds: {}, heard: {} }, undefined];
    const { heartbeat = 0, timeout = 0 } = stateOf(member, world.snapshotOf(from))?.options ?? {};
    // With longer intervals, a process may take each for a pause of its own, and never vote.
    const isOverdue =
      (event.cause ?? 0) > calm.event &&
      2 * heartbeat <= timeout &&
      (round - (own(calm.rounds, from) ?? round)) * heartbeat >= TIMEOUTS * timeout;
    const others = (own(calm.heard, process) ?? []).filter((id) => id !== from);
    return [{ ...calm, heard: { ...calm.heard, [process]: isOverdue ? [...others, from] : others } }, undefined];
  },
  conclude({ event, heard }, world) {
    const down = world.processes.filter((id) => world.statusOf(id) === 'crashed');
    const living = world.processes.flatMap((id) =>
      down.includes(id) ? [] : (stateOf(member, world.snapshotOf(id)) ?? []),
    );
    const missed = down.find((id) => {
      const epoch = Math.min(...living.map((state) => own(state.heard, id)?.epoch ?? 0));
      return !living.some(({ dead }) => includes(dead, id, epoch));
    });
    if (missed === undefined) return upheld();
    const overdue = new Set(Object.values(heard).flat());
    const hearsMajority = (id: ProcessId) => 2 * ((own(heard, id)?.length ?? 0) + 1) > world.processes.length;
    return !world.wasHeld && [...overdue].some(hearsMajority)
      ? broken([event], `${missed} has been down for more than ${TIMEOUTS} timeouts, but nobody declares it dead.`)
      : undecided(`${missed} is down, and not declared dead so far.`);
  },
};

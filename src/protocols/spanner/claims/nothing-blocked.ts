/** The liveness claim: unlike plain two-phase commit, no crash of one server or client blocks the others. */
import type { EventId, LiveWorld, Micros, ProcessId, TrueTime } from '../../toolkit.ts';
import {
  broken,
  connectedBothWays,
  highestOf,
  lowestOf,
  MS,
  PersistentMap,
  rangeOf,
  stateOf,
  undecided,
  upheld,
  whileTimely,
} from '../../toolkit.ts';
import { ACCOUNTS, accountOf, GROUPS } from '../algorithm/accounts.ts';
import { options, PAPER } from '../algorithm/options.ts';
import { server } from '../algorithm/server.ts';

/** Enough for several split votes, at the default election timeout. */
const ELECTIONS = 2000 * MS;
/** Well below Raft's shortest election timeout. */
const LONGEST_ROUND_TRIP = 60 * MS;

type Start = { readonly id: EventId; readonly at: TrueTime };

interface Waits {
  readonly lastFault: Start;
  /** Since the last fault: each client's latest operation, and each account's latest lock. */
  readonly starts: PersistentMap<Start>;
  readonly failedPremise?: string | undefined;
}

export const nothingBlocked = whileTimely<Waits>(
  {
    id: 'nothing-blocked',
    claim:
      'With a majority of each group in reach, no disk lost and clocks within ε, no account or client stays blocked.',
    source: `${PAPER}, §2.3 and §4.2.1`,
    on: ['fault', 'invoke', 'lock'],
    start: { lastFault: { id: 0, at: 0 }, starts: PersistentMap.empty() },
    observe(waits, world, event) {
      const { id, at, process = '' } = event;
      const isWipe = event.kind === 'fault' && world.faultKind?.(event.fault) === 'wipe';
      const failedPremise = waits.failedPremise ?? (isWipe ? 'a server lost its disk' : wrongClock(world));
      if (event.kind === 'fault')
        return [{ lastFault: { id, at }, starts: PersistentMap.empty(), failedPremise }, undefined];
      const starts = waits.starts.set(event.kind === 'invoke' ? process : accountOf(process), { id, at });
      return [{ ...waits, starts, failedPremise }, undefined];
    },
    conclude({ lastFault, starts, failedPremise }, world) {
      const servers = world.processes.filter((id) => world.statusOf(id) === 'up');
      const clients = world.clients.filter((id) => world.statusOf(id) === 'up');
      if (ACCOUNTS.some((account) => GROUPS[account].filter((id) => servers.includes(id)).length < 2))
        return undecided('Nothing is promised: a group has no majority.');
      const locked = servers.filter((id) => isLocked(world, id)).map(accountOf);
      const waiting = [...locked, ...clients.filter((id) => world.snapshotOf(id).value !== 'idle')];
      if (waiting.length === 0) return upheld();
      const isCut = [...servers, ...clients].some((one) =>
        servers.some((other) => one !== other && !connectedBothWays(world, one, other)),
      );
      const reason = isCut ? 'a link is cut' : (failedPremise ?? wrongClock(world));
      if (reason) return undecided(`Nothing is promised: ${reason}.`);
      const startOf = (who: string) => starts.get(who) ?? lastFault;
      const late = waiting.find((who) => world.duration - startOf(who).at > longestWait(world));
      if (late === undefined) return undefined;
      return broken(
        [startOf(late).id],
        clients.includes(late) ? `${late} still has no answer.` : `${late}’s account is still locked.`,
      );
    },
  },
  // A lock must outlast the round trips of its transfer.
  (world) => Math.min(LONGEST_ROUND_TRIP, lowestOf(world, 'lockTimeout') / 3),
);

function isLocked(world: LiveWorld, process: ProcessId): boolean {
  const state = stateOf(server, world.snapshotOf(process));
  return Boolean(state?.lock ?? state?.ledger.prepared);
}

/** A timestamp from a wrong clock can make commit wait, or a read's wait, as long as the error. */
function wrongClock(world: LiveWorld): string | undefined {
  const isWrong = (id: ProcessId) => Math.abs(world.clockOf(id) - world.now) > Number(world.option('epsilon'));
  return [...world.processes, ...world.clients].some(isWrong) ? 'a clock is wrong by more than ε' : undefined;
}

/** Every client may have a turn first, with a timeout of each kind and a commit wait between opposite clock errors. */
function longestWait(world: LiveWorld): Micros {
  const option = (id: string) => highestOf(world, id);
  const turn = option('lockTimeout') + option('requestTimeout') + 4 * option('epsilon');
  const [shortest, longest] = rangeOf(world.option('electionTimeout'));
  const [usualShortest, usualLongest] = options.electionTimeout.fallback;
  // Timeouts from a narrower range can split the votes for ever.
  if (longest - shortest < usualLongest - usualShortest) return Infinity;
  return (ELECTIONS * longest) / usualLongest + (world.clients.length + 1) * turn;
}

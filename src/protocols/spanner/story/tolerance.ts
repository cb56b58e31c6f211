/** Each account’s group needs its own majority, and the commit wait covers a clock error up to ε. */
import { say } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { type Incident, isServer, majorityNeed, reasonTable, roundedLength, type Tolerance } from '../../toolkit.ts';
import { accountOf, GROUPS } from '../algorithm/accounts.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { epsilonOf } from '../algorithm/options.ts';
import { readingsIn } from './risk.ts';

type Run = Incident<typeof messages, typeof steps>;

/** Why a message that is late or lost holds a transfer up, by its type. */
const WAITS = {
  Lock: 'A transfer must lock and read both accounts before it can commit.',
  Locked: 'A transfer must lock and read both accounts before it can commit.',
  Commit: 'A transfer commits only when both groups have their new balance.',
  Vote: 'The coordinator may commit only when it hears that the other group is prepared.',
  Read: 'An audit needs the balances of both accounts, so it waits for the slower one.',
  Balance: 'An audit needs the balances of both accounts, so it waits for the slower one.',
};

const isFollower = ({ process, scenario, steps }: Run): boolean =>
  isServer(process, scenario) && GROUPS[accountOf(process)][0] !== process && steps('take-over', process).length === 0;
const readingsOf = (run: Run, since = run.at) =>
  readingsIn(run).filter(({ process, at }) => process === run.process && at >= since);

export const tolerance: Tolerance = {
  despite: ['read-newest', 'no-commit-wait', 'unreplicated-decision'],
  needs: () => Object.entries(GROUPS).map(([account, group]) => majorityNeed(group, `servers of ${account}’s group`)),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { epsilon: ({ scenario }) => roundedLength(epsilonOf(scenario)) } },
    when({ timer: 'heartbeat' }).tolerated(
      'An early heartbeat only repeats what the followers would soon hear from their leader anyway.',
    ),
    when({ on: 'wipe' })
      .and(
        (run) =>
          isFollower(run) &&
          GROUPS[accountOf(run.process)].every((id) => id === run.process || wipedAt(run, id) < 0) &&
          run.received('AppendEntries').some(({ to, at }) => to === run.process && at > run.at),
      )
      .ifHarmless('{process} is only a follower, and its group’s leader still has the whole log.'),
    when({ on: 'delay', hits: 'one' })
      .and(({ trace }) => trace.operations.every(({ status }) => status === 'ok'))
      .tolerated(WAITS),
    when({ on: ['drop', 'delay'], hits: 'one' }).harmful(WAITS),
    when({ on: ['drop', 'delay'], hits: 'one', types: ['AppendEntries', 'AppendEntriesReply'] }).ifHarmless(
      ({ type, from, to, send, received }) => {
        const [leader, follower] = type === 'AppendEntries' ? [from, to] : [to, from];
        const other = received('AppendEntriesReply').find(
          (one) => one.id > send && one.to === leader && one.from !== follower,
        );
        return other && say`${leader} needs only one of its two followers for a majority, and ${other.from} answers.`;
      },
    ),
    when({ on: 'clock' }).and(isFollower).tolerated('{process} is only a follower, and followers give no timestamps.'),
    when({ on: 'clock', unless: ['no-commit-wait'] })
      .and((run) => readingsOf(run).length > 0)
      .and((run) => readingsOf(run).every(({ error }) => Math.abs(error) <= epsilonOf(run.scenario)))
      .tolerated(
        'At each later timestamp, the clock of {process} is off by at most ε = {epsilon}, and timestamps allow for that.',
      ),
    { provided: (run) => readingsOf(run).length === 0 },
    when({ on: 'clock', unless: ['no-commit-wait'] })
      .and((run) => readingsOf(run, 0).some(({ isAudit }) => isAudit))
      .tolerated('An audit gets its timestamp when it begins, and {process} begins none after this fault.'),
    { provided: ({ later, process }) => later('decide', process).length === 0 },
    when({ on: 'clock', does: 'prepare', unless: ['no-commit-wait'] }).tolerated(
      'The clock of {process} only sets a lower bound for the commit timestamp, and the coordinator waits until that is past.',
    ),
    when({ on: 'clock', process: isServer, unless: ['no-commit-wait'] }).tolerated(
      '{process} gives no transfer a timestamp after this fault.',
    ),
  ]),
};

/** The monitor replaces a silent primary. */
import { say, type Words } from '#say';
import { type Incident, listOf, optionsGiven, reasonTable, statesIn, type Tolerance, timeText } from '../../toolkit.ts';
import { monitor } from '../algorithm/failover.ts';
import { lastStep, type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { copiesNeeded, isMonitor } from '../algorithm/options.ts';

type Run = Incident<typeof messages, typeof steps>;

const monitorIn = ({ world }: Run) => statesIn(monitor, world)[0];

export const tolerance: Tolerance = {
  despite: ['no-fencing', 'promote-behind', 'read-without-waiting'],
  recoveries: ({ trace }) =>
    stepsIn('promote', trace).flatMap(({ id, at, process, detail }) => {
      const former = lastStep('suspect', trace.prefix(id))?.detail.process;
      if (!former || former === detail.process) return [];
      const text = say`At ${timeText(at)}, ${process} promotes the backup ${detail.process} in place of ${former}.`;
      return { at, process, without: [former], text };
    }),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { provided: (run) => monitorIn(run)?.primary && run.later('suspect').length + run.later('promote').length === 0 },
    when({ on: 'silence', process: isMonitor }).ifHarmless(
      'Requests do not pass through the monitor, which is needed only to replace a failed primary.',
    ),
    when({ on: 'duplicate', types: ['Write'] }).tolerated(
      'Each request has a number, so the primary stores the write only once.',
    ),
    when({ timer: 'heartbeat' })
      .and((run) => run.process === monitorIn(run)?.primary)
      .tolerated(
        'An early heartbeat only shifts the times at which the primary reports to the monitor and checks its backups.',
      ),
    when({ on: ['silence', 'loss', 'delay'], followedBy: 'commit' }).ifHarmless(tellSpareBackups),
  ]),
};

/** The primary's oks do not depend on the backups that the fault stops, or whose replication it hits. */
function tellSpareBackups(run: Run): Words | false {
  const { process, hit, scenario } = run;
  const { servers = [], primary, options } = monitorIn(run) ?? {};
  const ends = hit('Append', 'Ack').length === hit().length ? hit().flatMap(({ from, to }) => [from, to]) : [];
  const backups = servers.filter((id) => id !== primary && (process ? id === process : ends.includes(id)));
  if (backups.length === 0 || options?.reads !== 'primary' || options.dropDead) return false;
  if (servers.some((id) => optionsGiven(scenario, id).minBackups)) return false;
  if (options.ack === 'primary') return 'With asynchronous replication, the primary waits for no backup.';
  const needed = copiesNeeded(options.ack, servers.length);
  if (servers.length - backups.length < needed || scenario.faults.length > 1) return false;
  return say`An ok needs only ${needed} of the ${servers.length} servers, so the primary need not wait for ${listOf(backups)}.`;
}

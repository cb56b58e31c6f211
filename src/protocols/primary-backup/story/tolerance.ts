/** The monitor replaces a silent primary. */

import { say } from '#say';
import { listOf, timeText } from '../../../core/base/words.ts';
import {
  type Fault,
  type FaultedRun,
  ifHarmless,
  silences,
  statesIn,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { endsOf } from '../../../story/find-messages.ts';
import { type Monitor, monitor } from '../algorithm/failover.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { copiesNeeded, isMonitor } from '../algorithm/options.ts';

export const tolerance: Tolerance = {
  despite: ['no-fencing', 'promote-behind', 'read-without-waiting'],
  ofFault,
  recoveries: ({ trace }) =>
    stepsIn('promote', trace).flatMap(({ id, at, process, detail }) => {
      const former = lastStep('suspect', trace.prefix(id))?.detail.process;
      return former && former !== detail.process
        ? {
            at,
            process,
            without: [former],
            text: say`At ${timeText(at)}, ${process} promotes the backup ${detail.process} in place of ${former}.`,
          }
        : [];
    }),
};

function ofFault(fault: Fault, run: FaultedRun): Why {
  const { trace, world, hit, hitsOnly } = run;
  const [control] = statesIn(monitor, world);
  const failovers = [...stepsIn('suspect', trace), ...stepsIn('promote', trace)];
  if (!control?.primary || failovers.some(({ at }) => at >= fault.at)) return undefined;
  const { primary } = control;
  const stopped = silences(fault) ? fault.process : undefined;
  if (stopped && isMonitor(stopped))
    return ifHarmless('Requests do not pass through the monitor, which is needed only to replace a failed primary.');
  if (fault.kind === 'duplicate')
    return hitsOnly('Write') && 'Each request has a number, so the primary stores the write only once.';
  if (fault.kind === 'trigger')
    return (
      fault.timer === 'heartbeat' &&
      fault.process === primary &&
      'An early heartbeat only shifts the times at which the primary reports to the monitor and checks its backups.'
    );
  const ends = hitsOnly('Append', 'Ack') ? hit.flatMap((id) => Object.values(endsOf(trace, id))) : [];
  const backups = control.servers.filter((id) => id !== primary && (stopped ? id === stopped : ends.includes(id)));
  return backups.length > 0 ? ofBackups(backups, control, fault, run) : undefined;
}

/** Whether the primary's oks depend on these backups. */
function ofBackups(backups: readonly string[], { servers, options }: Monitor, fault: Fault, run: FaultedRun): Why {
  const writes = stepsIn('commit', run.trace).some(({ at }) => at >= fault.at);
  if (options.dropDead || options.minBackups > 0 || options.reads !== 'primary') return undefined;
  if (options.ack === 'all' || !writes) return undefined;
  if (options.ack === 'primary') return ifHarmless('With asynchronous replication, the primary waits for no backup.');
  const needed = copiesNeeded(options.ack, servers.length);
  return servers.length - backups.length >= needed && run.scenario.faults.length === 1
    ? ifHarmless(
        say`An ok needs only ${needed} of the ${servers.length} servers, so the primary need not wait for ${listOf(backups)}.`,
      )
    : undefined;
}

/** Only the sequencer is needed, replicas fetch what they miss, and no command takes effect twice. */
import { type Incident, isServer, type ProcessId, reasonTable, type Tolerance } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

type Run = Incident<typeof messages, typeof steps>;

const applies = ({ later }: Run, process: ProcessId, index: number): boolean =>
  later('apply', process).some(({ detail }) => detail.index === index && !detail.replayed);

export const tolerance: Tolerance = {
  despite: ['operation-reads-local-clock', 'skip-duplicate-check'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ timer: 'catchUp' }).ifHarmless(strings.fetchOnlyAsks),
    when({ on: 'duplicate', types: ['Entries'] })
      .and(({ later, trace, arrivals }) => later('apply').every(({ id }) => trace.cause(id) !== arrivals[1]?.id))
      .ifHarmless(strings.knowsIndex),
    when({ on: 'duplicate', types: ['Request', 'Order'], unless: ['skip-duplicate-check'] }).ifHarmless(
      strings.repeatIsHarmless,
    ),
    // An outage of the sequencer matters because no command gets an index.
    { provided: ({ process, scenario }) => process !== scenario.processes[0] },
    when({ on: 'wipe' })
      .and((run) => run.earlier('apply', run.process).length > 0 && applies(run, run.process, 1))
      .tolerated(({ process }) => strings.fetchesLater(process)),
    when({ on: 'loss' }).tolerated((run) => {
      const [lost] = run.hit('Entries');
      return lost && applies(run, lost.to, lost.payload.after + 1) && strings.fetchesLater(lost.to);
    }),
    when({ on: 'silence', process: isServer })
      .and(({ meanwhile }) => meanwhile('append').length > 0)
      .ifHarmless(({ process }) => strings.waitsForNoReplica(process)),
  ]),
};

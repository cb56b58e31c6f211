import { wipedAt } from '../../common/past-events.ts';
import { type Incident, isServer, reasonTable, type Tolerance } from '../../toolkit.ts';
import { type messages, ownerOf, type steps } from '../algorithm/messages.ts';

type Run = Incident<typeof messages, typeof steps>;

const CLOCKS_ALONE = 'Servers order writes by their clocks alone, so no write waits for a message between servers.';

const stampsOf = ({ later, process }: Run) => [...later('prepare', process), ...later('commit', process)];
const isWithinBound = (run: Run): boolean =>
  stampsOf(run).every(({ at, detail }) => detail.earliest <= at && at <= detail.latest);

export const tolerance: Tolerance = {
  despite: ['no-commit-wait'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ timer: 'safeInterval' }).tolerated(CLOCKS_ALONE),
    when({ timer: 'commitWait', unless: 'any flaw' }).tolerated(
      '{process} checks its clock when the timer fires, and replies only when the timestamp is surely past.',
    ),
    when({ on: 'clock', does: 'stop' })
      .and(isWithinBound)
      .harmful('{process} finds its clock too far from the others, and stops itself.'),
    when({ on: 'clock', process: isServer })
      .and((run) => stampsOf(run).length === 0)
      .tolerated('{process} gives no write a timestamp after this fault.'),
    when({ on: 'clock', process: isServer, unless: 'any flaw' })
      .and(isWithinBound)
      .tolerated('At each later write, the clock of {process} is within ε, which the commit wait covers.'),
    when({ on: ['loss', 'delay'], types: ['ClockProbe', 'ClockReply'] })
      .and(({ hit, received }) => {
        const last = hit().at(-1);
        return (
          last &&
          received(last.type).some(({ send, from, to }) => send > last.id && from === last.from && to === last.to)
        );
      })
      .ifHarmless('No write waits for a clock check, and the servers compare their clocks again in the next one.'),
    { provided: ({ scenario }) => !scenario.options.offsetCheck },
    when({ on: 'crash', process: isServer })
      .and((run) => {
        const commits = run.earlier('commit', run.process).length;
        return wipedAt(run, run.process) < 0 && commits > 0 && commits === run.earlier('prepare', run.process).length;
      })
      .ifHarmless('{process} has no write in its commit wait, and keeps its committed writes on disk.'),
    when({ process: isServer })
      .and(({ trace, scenario, process }) =>
        trace.operations.every(({ key }) => ownerOf(key, scenario.processes) !== process),
      )
      .tolerated('{process} stores none of the keys that are used, and no other server waits for it.'),
    when({ on: ['drop', 'delay', 'duplicate', 'cut', 'partition'], types: ['Safe'] }).tolerated(CLOCKS_ALONE),
  ]),
};

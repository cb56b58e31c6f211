/** What a fault changes for the clients’ writes, and what they wait for. */

import { say } from '#say';
import { diskMeasure } from '../../common/request-words.ts';
import { currentOperation } from '../../common/retries.ts';
import type { ProcessId, RunResult, RunSoFar, Wait, World } from '../../toolkit.ts';
import { countMeasure, harmMeasure, inReach, meanOf, roundedLength, stateIn, timeMeasure } from '../../toolkit.ts';
import { truetimeServer } from '../algorithm/machine.ts';
import { lastStep, ownerOf } from '../algorithm/messages.ts';
import { hasPassed } from '../algorithm/state.ts';
import { lostWrite } from './outcome.ts';
import { stoppedIn, uncheckedIn } from './stops.ts';
import { committedWrites, misordered, wholeMs } from './writes.ts';

export function measures(world: World, run: RunSoFar): readonly RunResult[] {
  const writes = committedWrites(run.trace);
  const latest = new Map(writes.slice(-2).map(({ label, timestamp }) => [label, timestamp]));
  const wait = meanOf(writes.map(({ at, known = at }) => known - at));
  return [
    diskMeasure(lostWrite(writes, run) !== undefined),
    harmMeasure('misordered-writes', 'The number of writes with too low a timestamp', misordered(writes).length),
    countMeasure('commits', 'The number of committed writes', writes.length),
    ...[...latest].map(([label, timestamp]) => ({ name: `The timestamp of ${label}`, text: `${wholeMs(timestamp)}` })),
    ...(wait === undefined ? [] : [timeMeasure('commit-wait', 'The mean commit wait', wait)]),
    ...(run.scenario.options.offsetCheck
      ? [
          harmMeasure(
            'unchecked-clocks',
            'The number of faulty clocks that the check cannot stop',
            uncheckedIn(world).length,
          ),
          harmMeasure('stopped-servers', 'The number of servers that have stopped themselves', stoppedIn(world).length),
        ]
      : []),
  ];
}

export function waitsFor(process: ProcessId, world: World, { scenario, trace }: RunSoFar): Wait | undefined {
  const current = currentOperation(world, process);
  const server = current ? ownerOf(current.key, scenario.processes) : process;
  if (current && stoppedIn(world).includes(server))
    return { text: say`Only ${server} stores ${current.key}, and it has stopped itself after a clock check.` };
  const pending = stateIn(truetimeServer, world, server)?.pending;
  const prepared = lastStep('prepare', trace, (step) => step.process === server);
  if (pending && prepared && inReach(world, process, [server]).length > 0) {
    const wait = roundedLength(pending.timestamp - prepared.detail.earliest);
    return {
      text: say`${server} does one write at a time, and gave ${pending.key}=${pending.value} a commit wait of ${wait}.`,
      assumes: [hasPassed],
      plain: say`${server} does one write at a time, and has not committed ${pending.key}=${pending.value}.`,
    };
  }
  return (
    current && {
      text: say`${process} waits for ${server}, the only server that stores ${current.key}.`,
      needs: [server],
    }
  );
}

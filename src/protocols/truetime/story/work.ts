/** What a fault changes for the clients’ writes, and what they wait for. */

import { roundedLength } from '../../../core/base/words.ts';
import type { ClientState } from '../../../core/sim/define/retrying-client.ts';
import {
  type EndedRun,
  eventsOfKind,
  inReach,
  type Measure,
  type ProcessId,
  type RunSoFar,
  stateIn,
  type Wait,
  type World,
} from '../../../core/sim/define.ts';
import { scanSince } from '../../../draw/scene/plot/parts.ts';
import { diskMeasure } from '../../common/request-words.ts';
import { countMeasure, harmMeasure } from '../../common/upkeep.ts';
import { truetimeServer } from '../algorithm/machine.ts';
import { ownerOf, stepsIn } from '../algorithm/messages.ts';
import { lostWrite, misordered } from './tell.ts';
import { scanWrites, wholeMs } from './writes.ts';

export function measures(_: World, run: EndedRun): readonly Measure[] {
  const { trace } = run;
  const writes = scanSince(scanWrites(), trace, 0).filter(({ known }) => known !== undefined);
  const latest = new Map(writes.slice(-2).map(({ label, timestamp }) => [label, timestamp]));
  return [
    diskMeasure(lostWrite(writes, run) !== undefined),
    harmMeasure('The number of writes with too low a timestamp', misordered(writes).length),
    countMeasure('The number of committed writes', writes.length),
    ...[...latest].map(([label, timestamp]) => countMeasure(`The timestamp of ${label}`, wholeMs(timestamp))),
  ];
}

export function waitsFor(process: ProcessId, world: World, { scenario, trace }: RunSoFar): Wait | undefined {
  const state = world.processes.find(({ id }) => id === process);
  const { current, request }: Partial<ClientState<undefined>> = state?.client ? Object(state.snapshot.context) : {};
  const server = current ? ownerOf(current.key, scenario.processes) : process;
  const pending = stateIn(truetimeServer, world, server)?.pending;
  const [prepared] = stepsIn('prepare', trace, { process: server, latest: 1 });
  const sent = eventsOfKind(trace, 'send').findLast((id) => trace.lane(id) === state?.lane) ?? 0;
  const lost = eventsOfKind(trace, 'lost').findLast(
    (id) =>
      trace.cause(id) === sent ||
      (trace.cause(id) > sent &&
        trace.to(id) === state?.lane &&
        Object(trace.extra(trace.cause(id))).request === request),
  );
  if (current && lost !== undefined && !trace.streams)
    return {
      text: `${process} waits for ${server}, but the ${trace.cause(lost) === sent ? 'request' : 'reply'} was lost.`,
      needs: [server],
    };
  if (pending && prepared && inReach(world, process, [server]).length > 0) {
    const wait = roundedLength(pending.timestamp - prepared.detail.earliest);
    return {
      text: `${server} does one write at a time, and gave ${pending.key}=${pending.value} a commit wait of ${wait}.`,
    };
  }
  return current
    ? { text: `${process} waits for ${server}, the only server that stores ${current.key}.`, needs: [server] }
    : undefined;
}

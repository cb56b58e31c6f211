/** The balancer's past, read from the trace: its requests, and the phases of its breakers. */
import { eventsOfKind, type ProcessId, type RunSoFar, type Trace, type TrueTime } from '../../toolkit.ts';
import { BALANCER, serversOf } from '../algorithm/cast.ts';
import { type Phase, type Result, stepAt, stepsIn } from '../algorithm/messages.ts';

export interface Call {
  readonly server: ProcessId;
  readonly probe: boolean;
  readonly at: TrueTime;
  readonly end?: { readonly at: TrueTime; readonly result: Result | 'forgotten' };
}

export function callsSince(trace: Trace, since: TrueTime): readonly Call[] {
  const calls: Call[] = [];
  const places = new Map<number, number>();
  const finish = (request: number, end: Required<Call>['end']) => {
    const place = places.get(request) ?? -1;
    const call = calls[place];
    if (call !== undefined) calls[place] = { ...call, end };
    places.delete(request);
  };
  for (let id = trace.countAt(since - 1); id < trace.length; id += 1) {
    if (trace.kind(id) === 'crash' && trace.lanes[trace.lane(id)] === BALANCER)
      for (const request of places.keys()) finish(request, { at: trace.at(id), result: 'forgotten' });
    const step = stepAt(trace, id);
    if (step?.name === 'forward') {
      places.set(step.detail.request, calls.length);
      calls.push({ server: step.detail.server, probe: step.detail.probe, at: step.at });
    } else if (step?.name === 'finish') {
      finish(step.detail.request, { at: step.at, result: step.detail.result });
    }
  }
  return calls;
}

export function hasFailed({ end }: Call): boolean {
  return end !== undefined && end.result !== 'ok';
}

/** From `at` on, the breakers have these phases. There are none while the balancer is down. */
export interface Period {
  readonly at: TrueTime;
  readonly phases: readonly Phase[];
}

export function periodsSince({ scenario, trace }: RunSoFar, since: TrueTime): readonly Period[] {
  const closed = serversOf(scenario).map((): Phase => 'closed');
  const resets = (kind: 'crash' | 'restart', phases: readonly Phase[]) =>
    eventsOfKind(trace, kind)
      .filter((id) => trace.lanes[trace.lane(id)] === BALANCER)
      .map((id) => ({ id, at: trace.at(id), phases }));
  const changes = [
    ...stepsIn('breaker', trace, { since }).map(({ id, at, detail }) => ({ id, at, phases: detail.phases })),
    ...resets('crash', []),
    ...resets('restart', closed),
  ].sort((a, b) => a.id - b.id);
  const phases = changes.findLast(({ at }) => at < since)?.phases ?? closed;
  return [{ at: since, phases }, ...changes.filter(({ at }) => at >= since)];
}

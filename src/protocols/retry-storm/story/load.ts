/** How loaded the server is, and whether the surge still lasts. */
import { type FoundStep, scanSince, stateOf, statesIn, type Trace, type TrueTime, type World } from '../../toolkit.ts';
import { type Request, stepsIn } from '../algorithm/messages.ts';
import { port } from '../algorithm/port.ts';
import { sender, surgeOf } from '../algorithm/sender.ts';
import { type Slice, scanSlices } from './flow.ts';

export function flowBefore(trace: Trace, at: TrueTime, length: number): Partial<Slice> {
  const since = at - length;
  const [flow] = scanSince(scanSlices(at, length, since), trace, since);
  if (!flow?.late) return flow ?? {};
  // A second reply to a try that was answered in time is ignored too, but it is not late.
  const keyOf = ({ process, detail }: FoundStep<Request>) => `${process} ${detail.request} ${detail.attempt}`;
  const answered = new Set(stepsIn('done', trace, { since: since - length }).map(keyOf));
  const copies = stepsIn('late', trace, { since }).filter(
    (one) => one.at >= since && one.at < at && answered.has(keyOf(one)),
  );
  return { ...flow, late: flow.late - copies.length };
}

export function capacityOf(world: World): number {
  const drift = world.processes.find(({ id }) => id === 'port')?.clock.drift ?? 0;
  return Math.round((1e6 + drift) / (statesIn(port, world)[0]?.service ?? 1));
}

/** Each sender times the surge by its own clock. The phase must have lasted for `margin` µs. */
export function surgePhase(world: World, margin: number): 'on' | 'over' | undefined {
  const [start, end] = surgeOf(world);
  const clocks = world.processes
    .filter(({ snapshot, status }) => status === 'up' && stateOf(sender, snapshot))
    .map(({ clock }) => clock.monotonic);
  if (clocks.some((now) => now > start + margin && now < end)) return 'on';
  return start < end && clocks.length > 0 && clocks.every((now) => now > end + margin) ? 'over' : undefined;
}

/** Whether the wait in the queue takes up most of a timeout. */
export function isQueueLong(world: World): boolean {
  const { queue = [], service = 0 } = statesIn(port, world)[0] ?? {};
  return statesIn(sender, world).some(({ options }) => 2 * queue.length * service > options.timeout);
}

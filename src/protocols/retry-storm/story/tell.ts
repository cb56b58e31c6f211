/** Tells whether the server works on requests that somebody still waits for. */
import { say } from '#say';
import type { AtStep, Occasion, Telling, World } from '../../toolkit.ts';
import { narration, optionsGiven, rangeOf, timeText } from '../../toolkit.ts';
import { lastStep, type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { isPort, options } from '../algorithm/options.ts';
import { hasRoom } from '../algorithm/port.ts';
import { surgeOf } from '../algorithm/sender.ts';
import { capacityOf, flowBefore, isQueueLong, surgePhase } from './load.ts';

/** Replies between two sentences. */
const EVERY = 25;
/** A sentence sums up this much time, µs. */
const RECENT = 250_000;

export const tell = narration<typeof messages, typeof steps>({
  steps: { arrive: ofFirstOfSurge, serve: (at) => (at.detail.served % EVERY === 0 ? ofLoad(at) : undefined) },
});

function ofLoad({ event, detail, past, world }: AtStep<{ readonly served: number }>): Telling | undefined {
  const { done = 0, late = 0, retries = 0, drops = 0 } = flowBefore(past, event.at, RECENT);
  if (late > 0 && done === 0 && isQueueLong(world())) return ofOverload(world(), retries, drops);
  if (late > 0) {
    const text = say`Not every reply comes while its sender still waits. <fault>A late reply</fault> is ignored.`;
    return { title: 'Some replies are late', text };
  }
  const isSurging = surgePhase(world(), RECENT) === 'on';
  if (done === 0 || (!isSurging && surgePhase(world(), 0) === 'on')) return undefined;
  // The sentences below speak of all senders.
  if (world().links.some(({ cut, from, to }) => cut && [from, to].includes('port'))) return undefined;
  if (drops > 0) {
    const text = say`The full queue drops requests. Those that get in are <settled>answered in time</settled>.`;
    return {
      title: 'The queue is full',
      assumes: [hasRoom],
      plain: 'The queue drops requests. Those that get in are answered in time.',
      text,
    };
  }
  if (isSurging) return { ...ofSurge(world()), weight: 'detail' };
  if (lastStep('retry', past) ?? lastStep('give-up', past)) {
    // Sentences are far apart under a light load, so the recovery may lie well before this one.
    const last = lastStep('late', past);
    const since = last ? say` None has been late since ${timeText(last.at)}.` : '';
    return { title: 'In time again', text: say`<settled>Replies come in time</settled> again.${since}`, weight: 'key' };
  }
  const text = say`The server can answer ${capacityOf(world())} requests per second. <settled>Replies come in time</settled>.`;
  return { title: 'Normal load', text, weight: detail.served < 2 * EVERY ? 'detail' : 'turn' };
}

function ofOverload(world: World, retries: number, drops: number): Telling {
  if (retries > 0 && surgePhase(world, 2 * RECENT) === 'over') {
    const text = say`The <now>surge</now> is over, but <fault>retries keep the queue long</fault>. Still no reply is in time.`;
    return { title: 'Retries take over', text, weight: 'key' };
  }
  const fault = say`all its work is wasted`;
  const text = say`Every request times out before its reply comes. The server is busy, but <fault>${fault}</fault>.${drops > 0 ? say` Its full queue drops requests.` : ''}`;
  return { title: 'No reply in time', text, weight: 'key' };
}

function ofFirstOfSurge({ event, scenario, past, world }: Occasion): Telling | undefined {
  const [first = ''] = scenario.processes.filter((id) => !isPort(id));
  const [start] = rangeOf(optionsGiven(scenario, first).surge ?? options.surge.fallback);
  const isFirst = event.at > start && (stepsIn('arrive', past, { latest: 2 }).at(-2)?.at ?? 0) <= start;
  return isFirst && surgePhase(world(), 0) === 'on' ? { ...ofSurge(world()), weight: 'key' } : undefined;
}

/** A drifting clock hides when the surge began. */
function ofSurge(world: World): Telling {
  const isTrueTime = world.processes.every(({ clock }) => clock.monotonic === world.at);
  const state = isTrueTime ? say`began at ${timeText(surgeOf(world)[0])}` : 'is under way';
  const text = say`A <now>surge of requests</now> ${state}. The server can answer only ${capacityOf(world)} per second; any more must wait in its queue.`;
  return { title: 'A surge of requests', text };
}

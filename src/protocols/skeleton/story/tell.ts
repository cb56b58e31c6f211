/** The sentences above the figure, and how the run ended. The player finds the messages to draw (docs/moments.md). */
import { count } from '../../../core/base/words.ts';
import type { EndedRun, OutcomeTelling, Telling, TraceEvent, World } from '../../../core/sim/define.ts';
import { messageOf } from '../algorithm/messages.ts';
import { pongsIn } from './work.ts';

/** Faults and broken claims have sentences already. Ids are shown as names. */
export function tell(event: TraceEvent, world: () => World): Telling | undefined {
  if (event.kind === 'timer') return ofTimeout(event.process, world());
  if (event.kind !== 'receive') return undefined;
  const message = messageOf(event);
  if (message === undefined) return undefined;
  const { process, from } = event;
  const { round } = message.payload;
  // Equal titles are a repetition, which Next skips.
  if (message.type === 'Ping')
    return { text: `${process} gets ping ${round} from ${from} and answers it.`, title: `${process} answers` };
  const now = `gets pong ${round}`;
  return {
    text: `${process} ${now}, so its ping has reached ${from}.`,
    title: `${process} gets a pong`,
    weight: 'key',
    phrases: { now },
  };
}

/** Tell what does not happen too: that is the first consequence of most faults. */
function ofTimeout(process: string | undefined, world: World): Telling | undefined {
  const { snapshotBefore, lastEvent } = world.processes.find(({ id }) => id === process) ?? {};
  if (snapshotBefore?.value !== 'waiting' || lastEvent === undefined || 'payload' in lastEvent) return undefined;
  return {
    text: `${process} has no pong for its last ping, and begins a new round.`,
    title: `${process} gets no pong`,
  };
}

/** Shown only if all work is done (`work.ts`). Return `harm` for damage that no claim forbids. */
export function outcome(_: World, { trace }: EndedRun): OutcomeTelling {
  const pongs = pongsIn(trace).length;
  if (pongs === 0) return { result: 'open', text: 'No pong has arrived yet.' };
  return { result: 'fine', text: `The nodes got ${count(pongs, 'pong')} for their pings.` };
}

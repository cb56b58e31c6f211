/** The sentence of the moment: what the link has done to an item. */
import { stateIn, type TraceEvent, type World } from '../../sim/define.ts';
import { FORGED_FROM, stepOf } from './messages.ts';
import { linkProcess } from './process.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  if (event.kind === 'lost') return ofLoss(event.message, event.reason === 'refused', world());
  const step = stepOf(event);
  if (step?.name !== 'accept') return undefined;
  const { process, detail } = step;
  const { number, from, previous } = detail;
  if (number >= FORGED_FROM) return `${process} accepts a forged item. It is sent in the name of ${from}.`;
  if (previous === 0) return `${process} accepts item ${number} from ${from}.`;
  if (previous >= FORGED_FROM) return undefined;
  if (number === previous) return `Item ${number} arrives twice, and ${process} accepts it twice.`;
  if (number < previous) return `Item ${number} arrives after item ${previous}, and ${process} accepts it.`;
  if (number > previous + 1) return `${process} gets item ${number} after item ${previous}: there is a hole.`;
  // The world is the one after all that happens at this time.
  const last = lastItem(world(), process);
  return last > number
    ? `Item ${number} has arrived. ${process} gets it, and all up to item ${last} that waited for it.`
    : undefined;
}

function ofLoss(message: string, refused: boolean, { processes: [sender, receiver], undelivered }: World) {
  const [link = '', number] = message.split('.');
  if (refused)
    return `${link.split('-')[0]} sends in the name of ${sender?.id} without its key. ${receiver?.id} refuses the message.`;
  if (link !== `${sender?.id}-${receiver?.id}`) return undefined;
  // A reliable link still has it.
  return undelivered.some((one) => one.message === message)
    ? `Item ${number} is lost on the way. Later items wait until it has arrived.`
    : `Item ${number} is lost. Nobody sends it again.`;
}

function lastItem(world: World, process: string): number {
  return stateIn(linkProcess, world, process)?.last ?? 0;
}

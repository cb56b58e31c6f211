/** The sentence of the moment: what a client computes from its timestamps, and what it does to its clock. */
import { inMs, listOf } from '../../base/words.ts';
import { stateOf, type TraceEvent, type World } from '../../sim/define.ts';
import { ntpProcess } from './machine.ts';
import { type Correction, detailOf } from './messages.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  const { process = '', clock = 0 } = event;
  // With several servers it is their agreement that matters.
  if ((event.kind === 'receive' || event.kind === 'send') && serversIn(world()) > 1) return undefined;
  if (event.kind === 'receive' && event.type === 'Request')
    return `The request of ${event.from} arrives at ${process}. T2 = ${inMs(clock)} by the clock of ${process}.`;
  if (event.kind === 'send' && event.type === 'Reply')
    return `${process} replies with T2 and T3 = ${inMs(clock)}. How long the reply takes, nobody can measure.`;
  if (event.kind !== 'step') return undefined;
  if (event.name === 'poll') return `${process} asks for the time. T1 = ${inMs(clock)} by its own clock.`;
  const undecided = detailOf('undecided', event);
  if (undecided !== undefined)
    return `${undecided.answered} of ${undecided.of} servers answered, and no majority agrees. ${process} leaves its clock alone.`;
  const correction = detailOf('adjust', event);
  return correction && ofCorrection(process, correction);
}

function serversIn({ processes: [first] }: World): number {
  return (first && stateOf(ntpProcess, first.snapshot)?.servers.length) ?? 0;
}

function ofCorrection(process: string, { by, mode, half, left }: Correction): string {
  const ignored = left.length === 0 ? '' : `A majority disagrees with ${listOf(left)}. `;
  if (by === 0) return `${ignored}${process} computes an offset of 0: its clock stays as it is.`;
  const [size, way] = [inMs(Math.abs(by)), by > 0 ? 'behind' : 'ahead'];
  const how =
    mode === 'step'
      ? `It sets its clock ${by > 0 ? 'forward' : 'back'} at once.`
      : `Its clock runs a little ${by > 0 ? 'faster' : 'slower'} until that is made up.`;
  return `${ignored}${process} computes that it is ${size} ${way}, ±${inMs(half)}. ${how}`;
}

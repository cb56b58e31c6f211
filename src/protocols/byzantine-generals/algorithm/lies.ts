/** What traitors do to the messages they would honestly have sent. They choose values; paths and others' signatures are not theirs. */

import { draw, type HonestMessage, type Json, type ProcessId, type Scenario, type TrueTime } from '../../toolkit.ts';
import { messageOf, type Report } from './messages.ts';
import { sign } from './signatures.ts';

export const behaviours = ['silent', 'lie-to-some', 'lie-to-all', 'random'];

/** Who is or was a traitor by this time. No general knows that. */
export function traitorsIn({ faults }: Scenario, at: TrueTime): ReadonlySet<ProcessId> {
  return new Set(faults.flatMap((fault) => (fault.kind === 'corrupt' && fault.at <= at ? [fault.process] : [])));
}

export function lie(behaviour: string, message: HonestMessage): Json | undefined {
  const report = messageOf(message)?.payload;
  if (report === undefined) return message.payload;
  switch (behaviour) {
    case 'silent':
      return undefined;
    case 'lie-to-some':
      // Every second general hears the opposite: two neighbours never hear the same.
      return message.processes.indexOf(message.to) % 2 === 0 ? opposite(report, message) : report;
    case 'lie-to-all':
      return opposite(report, message);
    case 'random':
      return draw(message.seed, `${message.from}-${message.to}.${message.number}/lie`) < 0.5
        ? opposite(report, message)
        : report;
    default:
      return report;
  }
}

/** The opposite, under the liar's own signature: those before it are of another order, and that can be seen. */
function opposite(report: Report, { seed, from }: HonestMessage): Report {
  const value = report.value === 'attack' ? 'retreat' : 'attack';
  if (report.signatures.length === 0) return { ...report, value };
  const earlier = report.signatures.slice(0, -1);
  return { ...report, value, signatures: [...earlier, sign(seed, from, value, earlier)] };
}

/** Short labels for faults. */
import { unreachable } from '../base/assert.ts';
import type { Fault, Range, TrueTime } from '../model/scenario.ts';
import { formatMicros, printProbability } from './units.ts';

/** The fault's kind and target, without its times: `skew S2 +180 ms`, `partition S1 S2 / S3 S4 S5`. */
export function describeFault(fault: Fault): string {
  switch (fault.kind) {
    case 'cut':
      return `cut ${linkOf(fault)}`;
    case 'degrade':
      return `degrade ${linkOf(fault)} ${degradation(fault)}`;
    case 'partition':
      return `partition ${fault.groups.map((group) => group.join(' ')).join(' / ')}`;
    case 'drop':
    case 'duplicate':
    case 'deliver':
    case 'lose':
      return `${fault.kind} ${fault.message}`;
    case 'hold':
      return 'hold';
    case 'delay':
      return `delay ${fault.message} ${signed(fault.by)}`;
    case 'isolate':
    case 'pause':
    case 'snooze':
    case 'crash':
    case 'restart':
    case 'wipe':
      return `${fault.kind} ${fault.process}`;
    case 'slow':
    case 'skew':
      return `${fault.kind} ${fault.process} ${signed(fault.by)}`;
    case 'drift':
      return `drift ${fault.process} ${fault.ppm < 0 ? '−' : '+'}${Math.abs(fault.ppm)} ppm`;
    case 'corrupt':
      return `corrupt ${fault.process} ${fault.behaviour}`;
    case 'trigger':
      return `trigger ${fault.process} ${fault.timer}`;
    default:
      return unreachable(fault);
  }
}

function signed(micros: TrueTime): string {
  return `${micros < 0 ? '' : '+'}${formatMicros(micros)}`;
}

function linkOf({ from, to, bothWays }: Extract<Fault, { kind: 'cut' | 'degrade' }>): string {
  const name = (id: string): string => (id === '*' ? 'all' : id);
  return `${name(from)} ${bothWays ? '↔' : '→'} ${name(to)}`;
}

function degradation({ loss, duplicate, delay }: Extract<Fault, { kind: 'degrade' }>): string {
  return [
    ...(loss === undefined ? [] : [`loss ${printProbability(loss).replace('%', ' %')}`]),
    ...(duplicate === undefined ? [] : [`duplicates ${printProbability(duplicate).replace('%', ' %')}`]),
    ...(delay === undefined ? [] : [`delay ${formatRange(delay)}`]),
  ].join(', ');
}

function formatRange([low, high]: Range): string {
  return low === high ? formatMicros(low) : `${formatMicros(low)} to ${formatMicros(high)}`;
}

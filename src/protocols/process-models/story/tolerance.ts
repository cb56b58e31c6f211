/** Why the count stays right: retries, request numbers and the disk. */
import { type Tolerance, tolerated } from '../../../core/sim/define.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import { lastStep } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

export const tolerance: Tolerance = {
  ofFault(fault, { scenario, trace, hit }) {
    const [server = '', client = ''] = scenario.processes;
    const answered = lastStep('acknowledged', trace)?.at ?? -1;
    const end =
      fault.kind === 'crash' || fault.kind === 'pause' ? (fault.until ?? Infinity) : trace.at(Math.max(0, ...hit));
    if (hasWipe(scenario.faults) || answered <= end) return undefined;
    if (fault.kind === 'crash')
      return tolerated(fault.process === server ? strings.writesFirst(server) : strings.keepsNumber(client));
    const isHit = fault.kind === 'pause' ? fault.process === server : hit.length > 0 && fault.kind !== 'duplicate';
    return tolerated(isHit && strings.repeatsRequest(client, server));
  },
};

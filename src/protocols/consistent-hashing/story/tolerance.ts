/** Orders are numbered and repeated, and the controller serves no key. */
import { say } from '#say';
import { eventsOfKind, ifHarmless, silences, statesIn, type Tolerance } from '../../../core/sim/define.ts';
import { isController } from '../algorithm/options.ts';
import { server, stopsServing } from '../algorithm/server.ts';

export const tolerance: Tolerance = {
  despite: ['serve-while-moving'],
  ofFault(fault, { scenario, trace, world, hit }) {
    const isServer = (lane: number) => scenario.processes.includes(trace.lanes[lane] ?? '');
    const isHandover = hit.length > 0 && hit.every((id) => isServer(trace.from(id)) && isServer(trace.to(id)));
    const once = 'Each change has a number, so a server hands over or takes its keys only once.';
    if (fault.kind === 'trigger') return fault.timer === 'resend' && once;
    if (fault.kind === 'duplicate') return isHandover && once;
    if (hit.length === 0 && silences(fault) && isController(fault.process))
      return ifHarmless(say`${fault.process} only changes the list of servers, and they serve their keys without it.`);
    if (!isHandover || fault.kind === 'delay' || !statesIn(server, world).every((state) => stopsServing(state)))
      return undefined;
    const since = trace.at(Math.min(...hit));
    return (
      eventsOfKind(trace, 'send').some((id) => trace.at(id) > since && trace.word(id) === 'Move') &&
      'The controller repeats its order until the handover is confirmed, and the old owner keeps its copy until then.'
    );
  },
};

/** The sentence of the moment: what S1 has in memory and on disk, and what S2 was told. */
import { count } from '../../base/words.ts';
import { stateOf, type TraceEvent, type World } from '../../sim/define.ts';
import { stepOf } from './messages.ts';
import { counterProcess } from './process.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  if (event.kind === 'crash') return ofCrash(event.process, world());
  const step = stepOf(event);
  switch (step?.name) {
    case 'load':
      return ofStart(step.process, step.detail.count, world());
    case 'add':
      if (step.detail.written) return `${step.process} counts ${step.detail.count}, writes it to disk, then answers.`;
      return `${step.process} counts ${step.detail.count} in memory and answers. Its disk still says ${counters(world()).server?.disk.count}.`;
    case 'flush':
      return `${step.process} writes ${step.detail.count} to its disk.`;
    case 'acknowledged':
      return ofAnswer(step.process, step.detail.count, world());
    default:
      return undefined;
  }
}

/** The state of the server, and that of its client. */
export function counters({ processes }: World) {
  const [server, client] = processes.map(({ snapshot }) => stateOf(counterProcess, snapshot));
  return { server, client };
}

function ofCrash(process: string | undefined, world: World): string | undefined {
  const { server } = counters(world);
  return process === server?.server
    ? `${process} crashes. Its memory is lost, its disk still says ${server?.disk.count}.`
    : undefined;
}

function ofStart(process: string, found: number, world: World): string | undefined {
  if (world.at === 0) return `${process} keeps a count for ${world.processes[1]?.id}: in memory, and on disk.`;
  const missing = (counters(world).client?.told ?? 0) - found;
  const start = `${process} starts again and reads ${found} from its disk.`;
  return missing > 0 ? `${start} ${count(missing, 'acknowledged addition')} lost.` : start;
}

function ofAnswer(process: string, told: number, world: World): string | undefined {
  const { server } = counters(world);
  return server !== undefined && told > server.memory.count
    ? `${server.server} lies: it has counted ${server.memory.count} and tells ${process} ${told}.`
    : undefined;
}

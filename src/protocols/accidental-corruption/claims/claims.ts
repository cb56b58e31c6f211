/** What is accepted is the time, as far as a majority of the servers knows it. */

import { broken, type Claim, type ProcessId, situationAt } from '../../../core/sim/define.ts';
import { stepOf, steps } from '../algorithm/messages.ts';

/** Readings are whole µs. */
const ROUNDING = 2;

/** The accepted time is further from true time than network delays can explain. */
export function isOutOfBound({ at, detail }: { at: number; detail: { time: number; bound: number } }): boolean {
  return Math.abs(detail.time - at) > detail.bound + ROUNDING;
}

/** Memory: whose clock was ever changed, or who was ever corrupt. The asker's own clock counts too. */
export const validTime: Claim<ReadonlySet<ProcessId>> = {
  id: 'valid-time',
  claim: 'While most servers are right, an accepted time is as near to true time as the answers allow.',
  source: 'Marzullo 1984; Kleppmann: Designing Data-Intensive Applications, ch. 8',
  on: ['clock', 'send', 'accept'],
  start: new Set(),
  observe(faulty, world, event) {
    const { process = '' } = event;
    if (event.kind === 'clock' || (event.kind === 'send' && world.isCorrupt(process)))
      return [faulty.has(process) ? faulty : new Set([...faulty, process]), undefined];
    const step = stepOf(event);
    const servers = world.processes.slice(1);
    const wrong = servers.filter((server) => faulty.has(server)).length;
    if (step?.name !== 'accept' || faulty.has(process) || wrong * 2 >= servers.length) return [faulty, undefined];
    const error = Math.abs(step.detail.time - event.at);
    if (!isOutOfBound(step)) return [faulty, undefined];
    const message = `${process} accepts a time that is ${Math.round(error / 1000)} ms wrong.`;
    return [faulty, broken([event.id], message)];
  },
  inapplicable: (faulty, { scenario }) => {
    const [client = '', ...servers] = scenario.processes;
    if (faulty.has(client)) return `${client} itself is faulty.`;
    return faulty.size * 2 >= servers.length ? 'half of the servers or more are wrong.' : undefined;
  },
};

export const rejected = situationAt(steps, 'reject', {
  id: 'refused',
  title: 'An answer fails its checksum or is out of range',
});

export const outvoted = situationAt(steps, 'outvote', { id: 'outvoted', title: 'A plausible answer is outvoted' });

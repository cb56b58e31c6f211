/** What is accepted is the time, as far as a majority of the servers knows it. */

import { broken, type Claim, type EventId, type ProcessId, situationAt } from '../../../core/sim/define.ts';
import { checksumOf, messageOf, stepOf, steps, type Time } from '../algorithm/messages.ts';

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

interface Answers {
  readonly round: number;
  /** `defect` is undefined for a valid answer. */
  readonly arrived: readonly {
    readonly from: ProcessId;
    readonly event: EventId;
    readonly defect: string | undefined;
  }[];
}

export const validAnswers: Claim<Answers> = {
  id: 'valid-answers',
  claim: 'No accepted time rests on an answer that has a wrong checksum or is out of the plausible range.',
  source: 'Kleppmann: Designing Data-Intensive Applications, ch. 8',
  on: ['send', 'receive', 'accept'],
  start: { round: 0, arrived: [] },
  observe(memory, world, event) {
    const { round, arrived } = memory;
    const message = event.kind === 'send' || event.kind === 'receive' ? messageOf(event) : undefined;
    if (event.kind === 'send' && message?.type === 'TimeRequest')
      return [{ round: message.payload.round, arrived: [] }, undefined];
    if (event.kind === 'receive' && message?.type === 'Time' && message.payload.round === round) {
      const defect = defectOf(message.payload, Number(event.clock), Number(world.option('plausible')));
      return [{ round, arrived: [...arrived, { from: event.from, event: event.id, defect }] }, undefined];
    }
    const step = stepOf(event);
    if (step?.name !== 'accept') return [memory, undefined];
    const valid = arrived.filter(({ defect }) => defect === undefined).map(({ from }) => from);
    const bad = arrived.find(({ from }) => step.detail.servers.includes(from) && !valid.includes(from));
    return [
      memory,
      bad && broken([bad.event, step.id], `${step.process} uses an answer of ${bad.from} that ${bad.defect}.`),
    ];
  },
};

function defectOf({ round, time, checksum }: Time, clock: number, plausible: number): string | undefined {
  if (checksum !== checksumOf(round, time)) return 'has a wrong checksum';
  return Math.abs(time - clock) > plausible ? 'is out of range' : undefined;
}

export const rejected = situationAt(steps, 'reject', {
  id: 'refused',
  title: 'An answer fails its checksum or is out of range',
});

export const outvoted = situationAt(steps, 'outvote', { id: 'outvoted', title: 'A plausible answer is outvoted' });

/** What is accepted is the time, as far as a majority of the servers knows it. */

import { broken, type Claim, type EventId, type ProcessId, type Step, situationAt } from '../../toolkit.ts';
import { damageOf } from '../algorithm/lies.ts';
import { checksumOf, messageOf, stepOf, steps, type Time, toldText } from '../algorithm/messages.ts';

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
  claim:
    'No accepted time rests on an answer that is out of the plausible range, or has a wrong checksum and was not corrected.',
  source: 'Kleppmann: Designing Data-Intensive Applications, ch. 8',
  on: ['send', 'receive', 'correct', 'accept'],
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
    if (step?.name === 'correct') {
      const defect = rangeDefect(step.detail.corrected, Number(event.clock), Number(world.option('plausible')));
      return [{ round, arrived: [{ from: step.detail.server, event: event.id, defect }, ...arrived] }, undefined];
    }
    if (step?.name !== 'accept') return [memory, undefined];
    const valid = arrived.filter(({ defect }) => defect === undefined).map(({ from }) => from);
    const bad = arrived.find(({ from }) => step.detail.servers.includes(from) && !valid.includes(from));
    return [
      memory,
      bad && broken([bad.event, step.id], `${step.process} uses an answer of ${bad.from} that ${bad.defect}.`),
    ];
  },
};

function defectOf(answer: Time, clock: number, plausible: number): string | undefined {
  return answer.checksum === checksumOf(answer) ? rangeDefect(answer.time, clock, plausible) : 'has a wrong checksum';
}

function rangeDefect(time: number, clock: number, plausible: number): string | undefined {
  return Math.abs(time - clock) > plausible ? 'is out of range' : undefined;
}

/** Memory: whether more than two bits have flipped in a corrected answer. */
export const rightCorrections: Claim<boolean, Step<typeof steps, 'correct'>> = {
  id: 'right-corrections',
  claim: 'If at most two bits flip, a corrected answer has the time that its server sent.',
  source: 'Hamming 1950',
  on: ['correct'],
  start: false,
  observe(wasExceeded, _world, { id, process, detail }) {
    const { flips, sent } = damageOf(detail);
    if (flips > 2) return [true, undefined];
    if (detail.corrected === sent) return [wasExceeded, undefined];
    const message = `${process} takes ${flips} flipped bits for one. It reads ${toldText(detail.corrected)}, but ${detail.server} sent ${toldText(sent)}.`;
    return [wasExceeded, broken([id], message)];
  },
  inapplicable: (wasExceeded, { option }) => {
    if (wasExceeded) return 'more than two bits of a block have flipped.';
    return option('code') === 'hamming' ? undefined : 'a checksum corrects nothing.';
  },
};

export const rejected = situationAt(steps, 'reject', {
  id: 'refused',
  title: 'An answer fails its checksum or is out of range',
});

export const outvoted = situationAt(steps, 'outvote', { id: 'outvoted', title: 'A plausible answer is outvoted' });

export const wrongTime = situationAt(steps, 'accept', {
  id: 'wrong-time',
  title: 'A wrong time is accepted',
  when: (_, step) => isOutOfBound(step),
});

/** A broadcast is there to bring each message to every surviving member. */

import { say, type Words } from '#say';
import { comingMessages } from '../../common/coming-messages.ts';
import { runningWork } from '../../common/upkeep.ts';
import type { EndedRun, Job, Measure, ProcessId, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { harmMeasure, joined, listOf, stateIn, statesIn } from '../../toolkit.ts';
import { awaitedBy, member, totalTurn } from '../algorithm/member.ts';
import { idOf, messageOf, stepsIn } from '../algorithm/messages.ts';
import { type Delivery, deliveriesIn } from './deliveries.ts';
import { misread } from './outcome.ts';

export function work(world: World, { scenario, trace }: EndedRun): readonly Work[] {
  const all = deliveriesIn(world, trace);
  const missing = all.filter(({ until }) => until === undefined);
  const deliveries: Work = {
    id: 'deliveries',
    jobs: all.map(({ id, reader, from, until }) => ({
      id: `${id} ${reader}`,
      process: reader,
      from,
      until,
      status: until === undefined ? 'waiting' : 'done',
    })),
    wait: 'The wait for one delivery',
    tell: () =>
      missing.length === 0
        ? say`All ${world.processes.some(({ status }) => status === 'crashed') ? 'surviving ' : ''}members have read the same messages.`
        : tellMissing(missing, all.length),
  };
  // A silent group is out of service only if somebody was to speak.
  const speakers = scenario.faults.flatMap((fault) =>
    fault.kind === 'trigger' && fault.timer !== 'local' && fault.at < world.at ? [fault] : [],
  );
  const silenced = trace.steps('broadcast').length === 0 ? speakers.slice(0, 1) : [];
  const jobs = silenced.map(({ process, at }): Job => ({ process, from: at, until: at, status: 'abandoned' }));
  return [
    deliveries,
    { id: 'silence', jobs, wait: '', tell: () => 'Nothing was broadcast.' },
    runningWork(world, scenario.processes, 'No member is running.'),
  ];
}

function tellMissing(missing: readonly Delivery[], all: number): Words {
  const readers = [...new Set(missing.map(({ reader }) => reader))];
  const texts = [...new Map(missing.map(({ id, text }) => [id, `"${text}"`])).values()];
  if (texts.length > 2 || readers.length * texts.length !== missing.length)
    return say`${missing.length} of ${all} deliveries are missing.`;
  return say`${listOf(readers)} ${readers.length === 1 ? 'has' : 'have'} not read ${texts.join(' or ')}.`;
}

export function measures(world: World, { trace }: EndedRun): readonly Measure[] {
  const members = statesIn(member, world);
  const delivered = stepsIn('deliver', trace).map(({ process, detail }) => `${process} ${detail.id} ${detail.text}`);
  return [
    harmMeasure('repeated-deliveries', 'The number of repeated deliveries', delivered.length - new Set(delivered).size),
    harmMeasure(
      'lost-deliveries',
      'The number of deliveries lost with a disk',
      members.reduce((rest, { chat }) => rest - chat.length, delivered.length),
    ),
    harmMeasure('misordered-chats', 'The number of chats with a misplaced message', members.filter(misread).length),
  ];
}

export function waitsFor(process: ProcessId, world: World, { scenario, trace }: RunSoFar): Wait | undefined {
  const state = stateIn(member, world, process);
  const [held] = state?.queue ?? [];
  const others = scenario.processes.filter((id) => id !== process);
  const holds = state && held && say`${process} holds "${held.text}" back, and waits for ${awaitedBy(state, held)}.`;
  const due = deliveriesIn(world, trace).find(
    ({ id, reader, until }) =>
      reader === process && until === undefined && !state?.queue.some((post) => idOf(post) === id),
  );
  if (holds && !due?.isRead) return { text: holds, needs: others };
  if (due === undefined) return undefined;
  if (!due.isRead && state?.setup.options.order === 'total')
    return {
      text: say`The sequencer has not given "${due.text}" a position.`,
      assumes: [totalTurn],
      plain: say`The sequencer has not delivered "${due.text}".`,
      needs: scenario.processes.slice(0, 1),
      via: due.sender,
    };
  const isComing = [...comingMessages(world), ...world.undelivered]
    .flatMap((flight) => (flight.to === process && messageOf(flight)) || [])
    .some(({ payload }) => idOf(payload) === due.id);
  return {
    text: joined([holds, say`${isComing ? 'A' : 'No'} copy of "${due.text}" is on its way to ${process}.`]),
    needs: others,
  };
}

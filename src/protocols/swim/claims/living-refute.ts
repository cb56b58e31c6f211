/** SWIM may remove a living node, but only after the whole suspicion timeout, and only if no refutation is ignored. */
import type { Claim, EventId, Finding, LiveWorld, ProcessId, TraceEvent } from '../../toolkit.ts';
import { broken, PersistentMap, undecided, upheld } from '../../toolkit.ts';
import { entryOf, isShutOut, othersWith } from '../algorithm/list.ts';
import { type Change, messageOf, stepOf } from '../algorithm/messages.ts';
import { SOURCE } from '../algorithm/options.ts';
import { findPair, isInGroup, isMistake, running } from './members.ts';

interface Memory {
  /** By node: the periods that it has begun. */
  readonly periods: PersistentMap<number>;
  /** By node and suspect, `S1 S3`: when the latest suspicion began. */
  readonly suspicions: PersistentMap<{ readonly period: number; readonly event: EventId }>;
  /** The incarnation in which the receiver of the latest message is suspected. */
  readonly accused: number;
  /** By node and announced incarnation, `S3 1`: the incarnation of the suspicion that this answers. */
  readonly answers: PersistentMap<number>;
  /** By suspect and suspected incarnation: the first arrival of a refutation that left the suspicion in place. */
  readonly ignored: PersistentMap<{ readonly by: ProcessId; readonly event: EventId }>;
  /** The worst removal of a living node so far. */
  readonly removal: 'none' | 'allowed' | 'broken';
}

export const livingRefute: Claim<Memory> = {
  id: 'living-refute',
  claim:
    'A node that has not crashed refutes each suspicion and stays in the group, provided that there is time for it.',
  source: `${SOURCE}, §4.2`,
  on: ['timer', 'receive', 'suspect', 'refute', 'remove'],
  start: {
    periods: PersistentMap.empty(),
    suspicions: PersistentMap.empty(),
    accused: -1,
    answers: PersistentMap.empty(),
    ignored: PersistentMap.empty(),
    removal: 'none',
  },
  observe(memory, world, event) {
    const step = stepOf(event);
    if (step?.name !== 'remove') return [follow(memory, world, event), undefined];
    if (memory.removal === 'broken' || !isMistake(step.detail, world)) return [memory, undefined];
    const violation = judgeRemoval(memory, world, event, step.detail);
    if (violation !== undefined) return [{ ...memory, removal: 'broken' }, violation];
    if (memory.removal === 'allowed') return [memory, undefined];
    const reason = `${step.process} has removed ${step.detail.member}, which was not down. SWIM only makes that unlikely`;
    return [{ ...memory, removal: 'allowed' }, undecided(`Nothing is promised: ${reason}.`)];
  },
  conclude({ removal }, world) {
    if (removal !== 'none') return undefined;
    const open = findPair(world, (state) => othersWith(state, 'suspect').find((id) => isInGroup(world, id)));
    return open === undefined ? upheld() : undecided(`${open[0]} still suspects ${open[1]}.`);
  },
};

function judgeRemoval(
  memory: Memory,
  world: LiveWorld,
  { id, process = '' }: TraceEvent,
  { member, incarnation }: Change,
): Finding | undefined {
  const removes = `${process} removes the living ${member}`;
  const ignored = memory.ignored.get(`${member} ${incarnation}`);
  if (ignored !== undefined)
    return broken(
      [ignored.event, id],
      `${removes}. Its refutation reached ${ignored.by} in time, but did not end the suspicion.`,
    );
  const suspicion = memory.suspicions.get(`${process} ${member}`);
  if (suspicion === undefined) return undefined;
  const lasted = (memory.periods.get(process) ?? 0) - suspicion.period;
  const timeout = Number(world.option('suspicionPeriods', process));
  const message = `${removes} after only ${lasted} of the ${timeout} periods that a refutation may take.`;
  return lasted < timeout ? broken([suspicion.event, id], message) : undefined;
}

function follow(memory: Memory, world: LiveWorld, event: TraceEvent): Memory {
  if (event.kind === 'receive') return afterArrival(memory, world, event);
  const { process = '', id } = event;
  const { periods, suspicions, answers, accused } = memory;
  const period = periods.get(process) ?? 0;
  if (event.kind === 'timer' && event.timer === 'period')
    return { ...memory, periods: periods.set(process, period + 1) };
  const step = stepOf(event);
  if (step?.name === 'suspect')
    return { ...memory, suspicions: suspicions.set(`${process} ${step.detail.member}`, { period, event: id }) };
  if (step?.name !== 'refute') return memory;
  return { ...memory, answers: answers.set(`${process} ${step.detail.incarnation}`, accused) };
}

function afterArrival(memory: Memory, world: LiveWorld, event: Extract<TraceEvent, { kind: 'receive' }>): Memory {
  const updates = messageOf(event)?.payload.updates ?? [];
  if (updates.length === 0) return memory;
  const accused = updates.find(({ member }) => member === event.process)?.incarnation ?? -1;
  const state = running(world, event.process ?? '');
  // What a removed node says does not count.
  if (state === undefined || isShutOut(state, event.from)) return { ...memory, accused };
  let { ignored } = memory;
  for (const { member, status, incarnation } of updates) {
    const held = entryOf(state, member);
    const isAnswered = status === 'alive' && held.incarnation <= (memory.answers.get(`${member} ${incarnation}`) ?? -1);
    const key = `${member} ${held.incarnation}`;
    if (isAnswered && held.status === 'suspect' && ignored.get(key) === undefined)
      ignored = ignored.set(key, { by: state.id, event: event.id });
  }
  return { ...memory, ignored, accused };
}

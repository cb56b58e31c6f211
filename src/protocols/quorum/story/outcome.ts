/** How a run ended for its readers and writers. */

import { say } from '#say';
import { hasWipe } from '../../common/has-wipe.ts';
import type { EndedRun, OutcomeTelling, RunSoFar, World } from '../../toolkit.ts';
import { joined, listOf, statesIn } from '../../toolkit.ts';
import { type Entry, entryText, hasSameTag, isNewer } from '../algorithm/entry.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isStandIn, replicasOf } from '../algorithm/options.ts';
import { replica } from '../algorithm/replica.ts';
import { ORDER_RULES, QUORUM_RULES, VERSION_RULES } from './assumed.ts';
import { riskIn, tellForgotten } from './risk.ts';
import { behindAmong } from './work.ts';

const HARMS: Readonly<Record<string, string>> = {
  'stale-read': 'A read missed a finished write',
  'lost-write': 'A finished write was lost to an earlier one',
  'new-then-old': 'A read returned an older value than the read before it',
};

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const [harm, fault] =
    Object.entries(HARMS).find(([id]) => run.matches.some(({ situation }) => situation === id)) ?? [];
  const risk = riskIn(world, run, harm);
  if (fault !== undefined)
    return {
      result: 'allowed',
      text: joined([say`<fault>${fault}</fault>.`, risk?.text ?? (harm === 'stale-read' && tellForgotten(run))]),
      risk,
      assumes: [...QUORUM_RULES, ...VERSION_RULES, ...ORDER_RULES],
      plain: say`${fault}.`,
    };
  const wiped = wipedWrite(world, run);
  if (wiped !== undefined)
    return {
      result: 'allowed',
      text: say`A disk was lost, and no replica has the finished write ${entryText(wiped)}.`,
    };
  const dropped = droppedWrite(world, run);
  if (dropped !== undefined)
    return { result: 'allowed', text: say`No replica has the finished write ${entryText(dropped)}, or a later one.` };
  const twins = twinEntries(world);
  if (twins.length > 0)
    return {
      result: 'allowed',
      text: say`The replicas hold ${listOf(twins.map(entryText))} of one writer, and cannot tell which is newer.`,
    };
  const { operations } = run.trace;
  if (operations.length === 0) return { result: 'open', text: 'Nobody has read or written.' };
  const behind = behindAmong(replicasOf(run.scenario.processes), world);
  const rest = behind.length === 0 ? '' : say`${listOf(behind)} ${behind.length === 1 ? 'is' : 'are'} still behind.`;
  if (!operations.some(({ op, status }) => op === 'read' && status === 'ok'))
    return {
      result: 'fine',
      text: joined(['Every write reached its quorum.', rest]),
      assumes: QUORUM_RULES,
      plain: joined(['Every write finished.', rest]),
      risk,
    };
  const settled = say`No read missed a finished write`;
  return {
    result: 'fine',
    text: joined([say`Every operation reached its quorum. <settled>${settled}</settled>.`, rest]),
    assumes: QUORUM_RULES,
    plain: joined([say`Every operation finished. ${settled}.`, rest]),
    safe: say`${settled}.`,
    risk,
  };
}

function wipedWrite(world: World, { scenario, trace }: RunSoFar): Entry | undefined {
  if (!hasWipe(scenario.faults)) return undefined;
  const replicas = statesIn(replica, world);
  return stepsIn('write', trace).findLast(
    ({ detail: { entry, quorum } }) =>
      !quorum.some(isStandIn) && replicas.every(({ entries }) => isNewer(entry, entries.get(entry.key))),
  )?.detail.entry;
}

/** A key's last write, if each replica has nothing, or a value whose write had finished before it began. */
function droppedWrite(world: World, { trace }: RunSoFar): Entry | undefined {
  const writes = stepsIn('write', trace);
  const begins = stepsIn('begin', trace);
  const lastWrites = new Map(writes.map((write) => [write.detail.entry.key, write]));
  return lastWrites.values().find(({ id, process, detail: { entry, quorum } }) => {
    const began = begins.findLast((one) => one.id < id && one.process === process)?.id ?? 0;
    const isEarlier = (held: Entry | undefined) =>
      held === undefined ||
      (held.value !== entry.value &&
        writes.some(
          ({ id: end, detail }) =>
            end < began && detail.entry.writer === held.writer && entryText(detail.entry) === entryText(held),
        ));
    return (
      !quorum.some(isStandIn) && statesIn(replica, world).every(({ entries }) => isEarlier(entries.get(entry.key)))
    );
  })?.detail.entry;
}

/** Two values with the same tag, or none. */
function twinEntries(world: World): readonly Entry[] {
  const replicas = statesIn(replica, world);
  for (const [key, entry] of replicas.flatMap(({ entries }) => entries.entries())) {
    const twin = replicas
      .flatMap(({ entries }) => entries.get(key) ?? [])
      .find((one) => hasSameTag(one, entry) && one.value !== entry.value);
    if (twin !== undefined) return [entry, twin];
  }
  return [];
}

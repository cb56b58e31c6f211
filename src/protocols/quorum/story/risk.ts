/** The settings and faults that let a read or a write go wrong. */
import { say, type Words } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { type EndedRun, type Risk, statesIn, type Trace, type World } from '../../toolkit.ts';
import { type Client, client } from '../algorithm/client.ts';
import { entryText, isNewer } from '../algorithm/entry.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { quorumsOf } from '../algorithm/sizes.ts';
import { lostEntry } from './history.ts';

/** `harm`: the anomaly that the run has. Overlapping quorums keep their promise without write-back. */
export function riskIn(world: World, run: EndedRun, harm: string | undefined): Risk | undefined {
  const setup = weakestSetup(world, run);
  if (setup === undefined) return undefined;
  const { options, replicas, standIns } = setup;
  if (harm === 'new-then-old' && !options.writeBack) {
    const some = statesIn(client, world).some((one) => one.setup.options.writeBack);
    const reads = some ? say`Not all clients write back` : say`Reads do not write back`;
    return { text: say`${reads}, so a later read can return an older value.`, damage: harm };
  }
  const rivals = rivalWriters(run);
  if (options.singleWriter && rivals !== undefined && (harm === undefined || harm === 'lost-write'))
    return { text: say`${rivals}, but each counts versions alone, so a write can be lost.`, damage: 'lost-write' };
  const damage = harm ?? (readsWrittenKey(run) ? 'stale-read' : rivals && 'lost-write');
  if (damage === undefined) return undefined;
  const effect = damage === 'lost-write' ? say`a write can miss an earlier one` : say`a read can miss a write`;
  const { readQuorum, writeQuorum } = quorumsOf(setup);
  const sum = readQuorum + writeQuorum;
  // The lab tells the risk of a changed rule.
  if (readQuorum !== setup.readQuorum || writeQuorum !== setup.writeQuorum) return undefined;
  if (sum <= replicas.length)
    return { text: say`R + W = ${sum} is not more than N = ${replicas.length}, so ${effect}.`, damage };
  if (standIns.length > 0) return { text: say`Sloppy quorums need not overlap, so ${effect}.`, damage };
  const wiped = wipedBeforeRead(run, harm !== undefined);
  if (damage !== 'stale-read' || sum - wiped.length > replicas.length) return undefined;
  const who = wiped.length === 1 ? say`${wiped[0]} lost its disk` : say`${wiped.length} replicas lost their disks`;
  return { text: say`${who}, so a read can miss a write although the quorums overlap.`, damage };
}

/** The smallest R that an operation has used with the smallest W of a write, and write-back only if each read has it. */
function weakestSetup(world: World, { trace }: EndedRun): Client['setup'] | undefined {
  const all = statesIn(client, world).map(({ setup }) => setup);
  const [first] = all;
  if (first === undefined) return undefined;
  const begun = stepsIn('begin', trace);
  const doing = (op: string) => all.filter(({ id }) => begun.some((one) => one.process === id && one.detail.op === op));
  const least = (quorum: 'readQuorum' | 'writeQuorum', users: typeof all) =>
    Math.min(Math.max(...all.map((one) => one[quorum])), ...users.map((one) => one[quorum]));
  const [readers, writers] = [doing('read'), doing('write')];
  return {
    ...first,
    readQuorum: least('readQuorum', readers.length > 0 ? readers : writers),
    writeQuorum: least('writeQuorum', writers),
    options: { ...first.options, writeBack: readers.every(({ options }) => options.writeBack) },
  };
}

/** Such as "C1 and C2 both write x". */
function rivalWriters({ trace }: EndedRun): Words | undefined {
  const writers = new Map<string, string>();
  for (const { process, detail } of stepsIn('begin', trace)) {
    if (detail.op !== 'write') continue;
    const first = writers.get(detail.key) ?? process;
    if (first !== process) return say`${first} and ${process} both write ${detail.key}`;
    writers.set(detail.key, process);
  }
  return undefined;
}

function readsWrittenKey({ scenario, trace }: EndedRun): boolean {
  const hasInitial = Object.keys(scenario.initial).length > 0;
  const written = new Set<string>();
  return stepsIn('begin', trace).some(({ detail: { op, key } }) => {
    if (op === 'write') written.add(key);
    return op === 'read' && (hasInitial || written.has(key));
  });
}

/** The replicas that lost a value with their disk, before a read of its key ended. If `isMissed`, the value that it missed. */
function wipedBeforeRead({ scenario, trace }: EndedRun, isMissed: boolean): readonly string[] {
  const reads = stepsIn('read', trace);
  const misses = missesIn(trace);
  const wiped = scenario.faults.flatMap((fault) => {
    if (fault.kind !== 'wipe') return [];
    const stored = stepsIn('store', trace, { process: fault.process }).flatMap((one) =>
      one.at < fault.at ? one.detail.entry : [],
    );
    const isCause = isMissed
      ? misses.some(
          ({ read, write }) =>
            read.at > fault.at &&
            stored.some((entry) => entry.key === read.detail.key && !isNewer(write.detail.entry, entry)),
        )
      : reads.some(({ at, detail }) => at > fault.at && stored.some(({ key }) => key === detail.key));
    return isCause ? fault.process : [];
  });
  return [...new Set(wiped)];
}

/** Each read that returned less than the last write that had finished when it began. */
function missesIn(trace: Trace) {
  const writes = stepsIn('write', trace);
  const begins = stepsIn('begin', trace);
  return stepsIn('read', trace).flatMap((read) => {
    const begin = begins.findLast(({ id, process }) => id < read.id && process === read.process)?.id ?? 0;
    const write = writes.findLast(({ id, detail }) => id < begin && detail.entry.key === read.detail.key);
    return write && isNewer(write.detail.entry, read.detail.entry) ? [{ read, write }] : [];
  });
}

/** A replica of both quorums has crashed between them, and had not saved the value. */
export function tellForgotten(run: EndedRun): Words | undefined {
  const [miss] = missesIn(run.trace);
  if (miss === undefined) return undefined;
  const { read, write } = miss;
  const answer = read.detail.answers.find(({ from, entry }) => {
    const lost = lostEntry(run.trace.prefix(read.id), from, read.detail.key, entry);
    return write.detail.quorum.includes(from) && lost?.isOverwritten === false && wipedAt(run, from) < 0;
  });
  const value = entryText(write.detail.entry);
  return answer && say`${answer.from} acknowledged ${value} without saving it, and lost it in a crash.`;
}

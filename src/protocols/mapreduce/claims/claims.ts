/** What MapReduce promises (Dean and Ghemawat 2004, §3.3). */
import type { Claim, LiveWorld, Step } from '../../toolkit.ts';
import {
  broken,
  count,
  PersistentMap,
  roundedLength,
  situationAt,
  stateOf,
  undecided,
  upheld,
  whileTimely,
} from '../../toolkit.ts';
import { fileSystem, outputOf } from '../algorithm/file-system.ts';
import { master } from '../algorithm/master.ts';
import { fileOf, indexOf, steps } from '../algorithm/messages.ts';
import { FILE_SYSTEM, isWorker, MASTER, PAPER } from '../algorithm/options.ts';
import { type Pair, pairsText, partitionOf, splitsOf } from '../algorithm/word-count.ts';
import { worker } from '../algorithm/worker.ts';

const source = `${PAPER}, §3.3`;

/** It counts the input by itself, without `map` and `reduce`. */
export const sameAsSequential: Claim<null, Step<typeof steps, 'publish'>> = {
  id: 'same-as-sequential',
  claim: 'If the map is deterministic, each output file is the same as on one machine without failures.',
  source,
  on: ['publish'],
  start: null,
  observe(_, world, { id, detail: { task, pairs } }) {
    if (world.option('randomMap') === true) return [null, undefined];
    const words = splitsOf(String(world.option('input')))
      .flat()
      .filter((word) => partitionOf(word, Number(world.option('reduces'))) === indexOf(task));
    const expected = [...new Set(words)].sort().map((word): Pair => [word, words.filter((one) => one === word).length]);
    if (JSON.stringify(pairs) === JSON.stringify(expected)) return [null, undefined];
    const message = `Output ${fileOf(task)} has ${count(pairs.length, 'line')} (${pairsText(pairs)}), but one machine writes ${expected.length} (${pairsText(expected)}).`;
    return [null, broken([id], message)];
  },
  inapplicable: (_, { scenario }) =>
    scenario.options.randomMap === true ? 'this map is not deterministic.' : undefined,
};

/** This holds for a random map too. Memory: the results that reduce tasks have computed. */
export const oneExecution: Claim<PersistentMap<true>, Step<typeof steps, 'reduce' | 'publish'>> = {
  id: 'one-execution',
  claim: 'Each output file holds the result of just one execution of its reduce task.',
  source,
  on: ['reduce', 'publish'],
  start: PersistentMap.empty(),
  observe(results, _, { id, name, detail: { task, pairs } }) {
    const result = JSON.stringify([task, pairs]);
    if (name === 'reduce') return [results.set(result, true), undefined];
    if (results.get(result)) return [results, undefined];
    return [results, broken([id], `No single execution of ${task} computed the content of ${fileOf(task)}.`)];
  },
};

/** Enough pings to notice a failure, free a worker, fetch and write. */
const PINGS_PER_TASK = 12;

/** Memory: the last fault, loss on the network, or finished task. */
const ends: Claim<{ readonly id: number; readonly at: number }> = {
  id: 'job-ends',
  claim: 'The job ends if the master never fails, and the file system and a worker are up and connected.',
  source,
  on: ['fault', 'lost', 'finish'],
  start: { id: 0, at: 0 },
  observe: (last, _, event) => [
    event.kind === 'lost' && event.reason === 'crashed' ? last : { id: event.id, at: event.at },
    undefined,
  ],
  conclude(last, world) {
    if (stateOf(master, world.snapshotOf(MASTER))?.job === 'done') return upheld();
    const excuse = failedPremise(world);
    if (excuse !== undefined) return undecided(`Nothing is promised: ${excuse}.`);
    const slowdown = Math.max(
      ...world.processes.map((id) => stateOf(worker, world.snapshotOf(id))?.options.slowdown ?? 1),
    );
    const longest = slowdown * Number(world.option('taskTime')) + PINGS_PER_TASK * Number(world.option('pingInterval'));
    // A clock may run at half speed.
    const limit = world.processes.some((id) => world.driftOf(id) < 0) ? 2 * longest : longest;
    if (world.duration - last.at < limit)
      return undecided(
        `The run ends too early to tell: the job counts as stuck after ${roundedLength(limit)} with no new fault, loss or finished task.`,
      );
    return broken(
      [last.id],
      `The job is stuck: no task has finished for at least ${roundedLength(limit)}, although a worker is up.`,
    );
  },
};

export const jobEnds = whileTimely(ends, (world) => Number(world.option('pingInterval')));

function failedPremise(world: LiveWorld): string | undefined {
  const up = world.processes.filter((id) => world.statusOf(id) === 'up');
  if (!up.includes(MASTER) || world.snapshotOf(MASTER).value === 'aborted') return 'the master has stopped';
  if (!up.includes(FILE_SYSTEM)) return 'the file system has stopped';
  if (!up.some(isWorker)) return 'no worker is running';
  return up.every((from) => up.every((to) => from === to || world.connected(from, to))) ? undefined : 'a link is cut';
}

/** A random map can cause this without breaking a claim. */
const wrongCounts = situationAt(steps, 'publish', {
  id: 'wrong-counts',
  title: 'The output files together miscount a word',
  when(_, __, world) {
    const files = stateOf(fileSystem, world.snapshotOf(FILE_SYSTEM));
    return files !== undefined && outputOf(files).wrong.length > 0;
  },
});

export const situations = [
  wrongCounts,
  situationAt(steps, 'reset', { id: 'map-output-lost', title: 'The master gives up the output of a finished map' }),
  situationAt(steps, 'complete', {
    id: 'backup-wins',
    title: 'A backup is the first to report its task',
    when: ({ reason }) => reason === 'backup',
  }),
];

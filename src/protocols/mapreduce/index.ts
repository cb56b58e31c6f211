/** MapReduce: a job of many small tasks, each of which can simply run again. */

import { defineProtocol, judgedBeforeFaults, kind, readRuns } from '../toolkit.ts';
import { contentOf, fileSystem } from './algorithm/file-system.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { master, runnersOf } from './algorithm/master.ts';
import { fileOf, messages, steps, tasksOf } from './algorithm/messages.ts';
import { cast, options, PAPER } from './algorithm/options.ts';
import { MOST, pairsText } from './algorithm/word-count.ts';
import { worker } from './algorithm/worker.ts';
import { jobEnds, oneExecution, sameAsSequential, situations } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import { taskBars } from './figures/task-bars.ts';
import rooms from './mapreduce.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const mapreduce = defineProtocol({
  id: 'mapreduce',
  title: 'MapReduce',
  source: `${PAPER}, §3`,
  summary: 'Workers count words in map and reduce tasks. A master repeats the tasks of workers that fail or are slow.',
  scene,
  figures: ['scene', { id: 'tasks', title: 'Tasks', scene: taskBars }],
  names: { M1: 'Master', W: 'Worker', F1: 'File system' },
  processes: { usual: 6, min: 3, max: 10 },
  splitsTexts: true,
  kinds: {
    worker: kind({
      machine: worker,
      durable: ['disk'],
      facts: [
        { field: 'task', label: 'latest task', of: ({ current }) => current?.task },
        { field: 'files', of: ({ disk }) => disk.length },
        ({ disk }) =>
          disk.map(({ task, reduce, pairs }) => {
            return { name: `${task} for ${reduce}`, value: pairsText(pairs, MOST.words), stable: true };
          }),
      ],
    }),
    master: kind({
      machine: master,
      durable: ['job'],
      facts: [
        { field: 'completed', of: ({ completed }) => completed.length },
        {
          field: 'inProgress',
          of: (state) =>
            state.tasks.filter(
              (name) => !state.completed.some(({ task }) => task === name) && runnersOf(state, name).length > 0,
            ).length,
        },
        (state) =>
          state.tasks.map((name) => {
            const done = state.completed.find(({ task }) => task === name);
            if (done) return { name, value: `completed on ${done.worker}` };
            const runners = runnersOf(state, name).map(({ id }) => id);
            return { name, value: runners.length > 0 ? `in progress on ${runners.join(', ')}` : 'idle' };
          }),
      ],
    }),
    'file-system': kind({
      machine: fileSystem,
      durable: ['temporary', 'published'],
      facts: [
        { field: 'files', of: ({ published }) => new Set(published.map(({ task }) => task)).size },
        ({ options, published }) =>
          tasksOf('reduce', options.reduces).map((task) => {
            return { name: fileOf(task), value: pairsText(contentOf(published, task), MOST.words), stable: true };
          }),
      ],
    }),
  },
  cast,
  messages,
  steps,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  options,
  roles: {
    starting: 'neutral',
    running: { title: 'runs the job', tone: 'leading' },
    done: { title: 'job done', says: 'has finished the job', tone: 'neutral' },
    aborted: { title: 'job aborted', says: 'has aborted the job', tone: 'seeking' },
    idle: 'neutral',
    mapping: 'following',
    fetching: 'seeking',
    reducing: 'following',
    writing: 'following',
    storing: { title: 'stores the output', tone: 'neutral' },
  },
  always: [sameAsSequential, oneExecution],
  atEnd: [judgedBeforeFaults(jobEnds)],
  sometimes: situations,
  listing,
  flaws,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});

/** The words on their way from the map workers through the reduce workers to the files, as in the paper's figure 1. */
import type { Card, Cell, ProcessState, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { abridged, cardsOf, MAX_ROWS, present, stateIn, stateOf } from '../../toolkit.ts';
import { type FileSystem, fileSystem } from '../algorithm/file-system.ts';
import { isCompleted, type Master, master } from '../algorithm/master.ts';
import { fileOf, indexOf, isMap, type Output, type Region, type Task, tasksOf } from '../algorithm/messages.ts';
import { FILE_SYSTEM, isWorker, MASTER } from '../algorithm/options.ts';
import { type Miscount, type Pairs, pairText } from '../algorithm/word-count.ts';
import { lackedMaps, type Worker, worker } from '../algorithm/worker.ts';
import { outputIn } from '../story/outcome.ts';

const REDUCE_COLORS = [2, 1, 3, 4];
/** In characters. A cell's padding takes about two more. */
const LINE_WIDTH = 22;
const LONGEST_WORD = 14;

type WordRow = { readonly label: string; readonly cells: readonly Cell[]; readonly stable?: boolean };

export function scene(world: World, { scenario }: RunSoFar): Scene {
  const job = present(stateIn(master, world, MASTER), 'master');
  const workers = scenario.processes.filter(isWorker);
  // Workers take turns, so those after the first mappers get the reduces.
  const first = Math.min(job.tasks.filter(isMap).length, Math.ceil(workers.length / 2));
  const right = workers.slice(first, first + job.options.reduces + Number(job.options.backupTasks));
  const left = workers.filter((id) => !right.includes(id));
  const { wrong, published } = outputIn(world);
  return {
    layout: { columns: [left, right, [MASTER, FILE_SYSTEM]].filter(({ length }) => length > 0) },
    cards: cardsOf(world, (process) => {
      const state = stateOf(worker, process.snapshot);
      const files = stateOf(fileSystem, process.snapshot);
      if (state) return workerCard(state, published);
      if (files) return filesCard(files, wrong);
      return process.client ? { idle: true } : masterCard(job, process);
    }),
  };
}

/** Pairs have the colour of their reduce task. */
function cellsOf(pairs: Pairs, task: Task, style?: Cell['style']): readonly Cell[] {
  return pairs.map(([word, count]) => ({
    text: pairText([abridged(word, LONGEST_WORD), count]),
    color: REDUCE_COLORS[indexOf(task)],
    style,
  }));
}

function masterCard(state: Master, { snapshot }: ProcessState): Card {
  const row = (label: string, tasks: readonly Task[]): Row => ({
    label,
    count: tasks.filter((task) => state.job === 'done' || isCompleted(state, task)).length,
    of: tasks.length,
  });
  const failed = state.workers.filter(({ status }) => status === 'failed').map(({ id }) => id);
  return {
    role: snapshot.value === 'running' ? '' : undefined,
    rows: [
      row('maps done', state.tasks.filter(isMap)),
      row('reduces done', tasksOf('reduce', state.options.reduces)),
      ...(failed.length > 0 ? [{ label: 'failed', cells: failed.map((text) => ({ text, color: 'fault' })) }] : []),
    ],
    idle: state.completed.length > 0 && snapshot.value !== 'aborted',
  };
}

function workerCard(state: Worker, published: readonly Output[]): Card {
  const { current, disk, splits, fetched, sums, options } = state;
  const maps = [...new Set([...disk, ...(current ? [current] : [])].map(({ task }) => task).filter(isMap))];
  const rows: WordRow[] = [];
  const pairsFor = (task: Task, regions: readonly Region[]) =>
    regions.flatMap((one) => (one.reduce === task ? cellsOf(one.pairs, task) : []));
  if (maps.length > 0) {
    const words = maps.flatMap((task) => splits[indexOf(task)] ?? []);
    const label = maps.length > 1 ? `${maps.length} inputs` : `${maps[0]} input`;
    rows.push({ label, cells: words.map((word) => ({ text: abridged(word, LONGEST_WORD) })) });
    for (const task of tasksOf('reduce', options.reduces))
      rows.push({ label: `for ${task}`, cells: pairsFor(task, disk), stable: true });
  }
  if (current !== null && !isMap(current.task)) {
    rows.push({ label: 'fetched', cells: pairsFor(current.task, fetched) });
    rows.push({ label: 'sums', cells: cellsOf(sums ?? [], current.task, 'solid') });
  }
  const earlier = published.filter((one) => one.worker === state.id && one.task !== current?.task);
  if (earlier.length > 0)
    rows.unshift({
      label: earlier.length > 1 ? 'earlier sums' : `ran ${earlier[0]?.task}`,
      cells: earlier.flatMap(({ pairs, task }) => cellsOf(pairs, task, 'solid')),
    });
  const role =
    current === null ? 'no task' : current.task + { first: '', again: ' again', backup: ' backup' }[current.reason];
  return {
    role,
    tone: lackedMaps(state).length > 0 ? 'seeking' : 'following',
    rows: wrapped(rows),
    note: options.slowdown > 1 ? `${options.slowdown}× slower` : undefined,
  };
}

function filesCard({ options, published, temporary }: FileSystem, wrong: readonly Miscount[]): Card {
  const rows = tasksOf('reduce', options.reduces).map((task): WordRow => {
    const outputs = published.filter((one) => one.task === task);
    const draft = temporary.find((one) => one.task === task);
    if (outputs.length === 0 && draft) return { label: 'temporary', cells: cellsOf(draft.pairs, task, 'dashed') };
    const cells = outputs.flatMap(({ pairs }, index) =>
      cellsOf(pairs, task, 'solid').map((cell) => (index > 0 ? { ...cell, color: 'fault' } : cell)),
    );
    return { label: fileOf(task), cells };
  });
  const [worst] = wrong.toSorted((a, b) => a.actual - b.actual);
  const note =
    worst &&
    (worst.actual === 0 ? `“${worst.word}” is missing` : `should be ${pairText([worst.word, worst.expected])}`);
  return { role: 'output', rows: wrapped(rows), note, tone: worst && 'fault' };
}

/** Continues long rows on further lines, which get wider if the card would have too many. */
function wrapped(rows: readonly WordRow[], width = LINE_WIDTH): readonly Row[] {
  const lines = rows.flatMap((row) =>
    linesOf(row.cells, width).map((cells, index) => (index === 0 ? { ...row, cells } : { cells })),
  );
  return lines.length > Math.max(MAX_ROWS, rows.length) ? wrapped(rows, width + LINE_WIDTH / 2) : lines;
}

function linesOf(cells: readonly Cell[], width: number): readonly (readonly Cell[])[] {
  const lines: Cell[][] = [[]];
  let used = 0;
  for (const cell of cells) {
    const size = String(cell.text).length + 2;
    if (used > 0 && used + size > width) {
      lines.push([]);
      used = 0;
    }
    lines.at(-1)?.push(cell);
    used += size;
  }
  return lines;
}

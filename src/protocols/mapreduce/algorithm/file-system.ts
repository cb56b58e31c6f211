/** The global file system, which holds one output file for each reduce task (Dean and Ghemawat 2004, §3.3). */
import { type Reaction, reducer, rulesOver } from '../../toolkit.ts';
import { executionOf, isSame, type Of, type Output, send, step, type Task } from './messages.ts';
import { type JobInput, PAPER, type Settings } from './options.ts';
import { miscounts, type Pairs } from './word-count.ts';

export interface FileSystem extends Settings {
  /** At most one for each worker. */
  readonly temporary: readonly Output[];
  /** The contents of the output files. Only the flaw puts several outputs into one file. */
  readonly published: readonly Output[];
}

export function contentOf(published: readonly Output[], task: Task): Pairs {
  return published.flatMap((one) => (one.task === task ? one.pairs : []));
}

/** The output files. Words can be `wrong` only once all files exist. */
export function outputOf({ published, options }: FileSystem) {
  const pairs = published.flatMap((one) => one.pairs);
  const files = new Set(published.map(({ task }) => task)).size;
  const missing = options.reduces - files;
  return {
    published,
    pairs,
    missing,
    hasRepeats: published.length > files,
    wrong: missing > 0 ? [] : miscounts(options.input, pairs),
  };
}

const rule = rulesOver(({ rules }: Settings) => rules, {});

export const usesTemporary = rule('uses-temporary', {
  says: 'It writes a temporary file, and renames it atomically to the output file.',
  source: `${PAPER}, §3.3`,
  is: 'true',
});

function write(state: FileSystem, { from, payload }: Of<'Write'>): Reaction<FileSystem> {
  const answer = send(from, 'Written', executionOf(payload));
  if (state.published.some((one) => isSame(one, payload))) return [state, [answer]];
  if (!usesTemporary(state)) {
    const [next, effects] = publish(state, payload, state.published);
    return [next, [...effects, answer]];
  }
  return [{ ...state, temporary: [...state.temporary.filter(({ worker }) => worker !== from), payload] }, [answer]];
}

/** Atomic: the temporary file replaces the output file in one step. */
function rename(state: FileSystem, { from, payload }: Of<'Rename'>): Reaction<FileSystem> {
  const answer = send(from, 'Renamed', payload);
  const file = state.temporary.find((one) => isSame(one, payload));
  if (file === undefined) return [state, state.published.some((one) => isSame(one, payload)) ? [answer] : []];
  const others = state.published.filter(({ task }) => task !== file.task);
  const [next, effects] = publish(state, file, others);
  return [{ ...next, temporary: state.temporary.filter((one) => one !== file) }, [...effects, answer]];
}

function publish(state: FileSystem, output: Output, kept: readonly Output[]): Reaction<FileSystem> {
  const published = [...kept, output];
  const earlier = state.published.findLast(({ task }) => task === output.task)?.worker ?? null;
  return [{ ...state, published }, [step('publish', { ...output, pairs: contentOf(published, output.task), earlier })]];
}

export const fileSystem = reducer<FileSystem, Of<'Write' | 'Rename'>>({
  id: 'storing',
  create: ({ options, rules }: JobInput) => ({ options, rules, temporary: [], published: [] }),
  on: { Write: write, Rename: rename },
});

/** What can the next reads return, after the writers have crashed halfway? */

import type { ExamAction, HeldRun, Possibility, ProcessId } from '../../toolkit.ts';
import { exam, hash, listOf, RandomSource } from '../../toolkit.ts';
import { type Entry, isNewer } from '../algorithm/entry.ts';
import { beginAction, isIdle, writeArrivals } from './actions.ts';
import { heldValues, losingWrite, partialWrites, READER, WRITERS, wholeRead } from './partial-writes.ts';
import { type Copy, NONE, type RegisterState, readsIn, startWith, taggedText } from './register.ts';

const model = partialWrites(1);

export const nextReads = exam<RegisterState>({
  form: 'possible',
  id: 'possible-reads',
  title: 'What can the next reads return?',
  asks: `${READER} goes on alone, one operation after the other, with any quorums. Which of these can come next? Judge each line by itself.`,
  model: {
    ...model,
    start: (random) => (random.chance(0.85) ? startWith(5, 3, 3, random.chance(0.7)) : startWith(5, 2, 4, false)),
    actions: (run, taken) =>
      WRITERS.every((id) => run.isUp(id)) ? [...model.actions(run, taken), crashWriters(run)] : readerActions(run),
  },
  steps: [8, 9],
  shows: 'steps',
  closing: 'crash',
  interest(state) {
    const { entries } = state;
    if (entries.length < WRITERS.length || entries.every(({ version }) => version === 1)) return 0;
    if (inversionsIn(state).length === 0 || readsIn(state).some(({ value }) => value === NONE)) return 0;
    const answers = new Set(possibilities(state).map(({ whyNot }) => whyNot === undefined));
    return answers.size < 2 ? 0 : heldValues(state) + Number(losingWrite(state) !== undefined);
  },
  possibilities,
});

/** One line for each idea, and no two with the same reason. Their order is random, so that it tells nothing. */
function possibilities(state: RegisterState): readonly Possibility<RegisterState>[] {
  const random = new RandomSource(hash(0, state.copies.map(({ entry }) => taggedText(entry)).join()));
  const entries = random.shuffled(state.entries);
  const inversion = random.oneOf(inversionsIn(state));
  const ideas = [
    [readsOf(state, inversion)],
    fallingPairs(entries).map((pair) => readsOf(state, pair.toReversed())),
    [...entries.filter((one) => !inversion.includes(one)), ...inversion].map((one) => readsOf(state, [one])),
    entries.filter((one) => !whyUnreadable(state, one)).map((one) => readAfterWrite(state, one)),
  ];
  const lines: Possibility<RegisterState>[] = [];
  for (const idea of ideas)
    lines.push(...idea.filter(({ whyNot }) => !whyNot || lines.every((one) => one.whyNot !== whyNot)).slice(0, 1));
  return random.shuffled(lines);
}

/** Pairs of reads that only write-back can prevent. */
function inversionsIn(state: RegisterState): readonly (readonly Entry[])[] {
  return fallingPairs(state.entries.filter((one) => !whyUnreadable(state, one)));
}

function fallingPairs(entries: readonly Entry[]): readonly (readonly Entry[])[] {
  return entries.flatMap((high) => entries.filter((low) => isNewer(high, low)).map((low) => [high, low]));
}

function readerActions(run: HeldRun): readonly ExamAction[] {
  return isIdle(run, READER) ? [wholeRead(run), beginAction(run, READER, 'write')] : writeArrivals(run, READER);
}

function crashWriters(run: HeldRun): ExamAction {
  return {
    id: 'crash',
    by: '',
    weight: 0,
    play() {
      run.loseAll({ type: 'Write' });
      for (const process of WRITERS) run.move({ kind: 'crash', process });
      return `${listOf(WRITERS)} crash. All messages under way are lost.`;
    },
  };
}

function readsOf(state: RegisterState, entries: readonly Entry[]): Possibility<RegisterState> {
  const values = entries.map(({ value }) => value);
  const [first, second] = entries;
  const goesBack =
    state.writesBack && second && isNewer(first, second)
      ? `The first read’s write-back leaves ${taggedText(first)} on ${state.readQuorum} replicas. The second meets one of them, and ${taggedText(second)} has a lower tag.`
      : undefined;
  return {
    words: values.map((value) => `read ${value}`).join(', '),
    whyNot: entries.map((entry) => whyUnreadable(state, entry)).find(Boolean) ?? goesBack,
    why: first && whyReadable(state, first, second),
    isReached: continuesWith(state, values),
    plan(take) {
      for (const entry of entries) take(`read ${READER}`, quorumFor(state, entry));
    },
  };
}

/** The reader loses every tie, so its write ranks below the value if its query finds only lower versions. */
function readAfterWrite(state: RegisterState, wanted: Entry): Possibility<RegisterState> {
  const { copies, readQuorum } = state;
  const { value } = wanted;
  const lower = copies.filter(({ entry }) => (entry?.version ?? 0) < wanted.version);
  const others = listOf(idsOf(copies.filter((one) => !lower.includes(one))));
  const outranked = `The query meets one of ${others}, with version ${wanted.version} or higher. So d outranks ${taggedText(wanted)}, and the read meets the write quorum of d.`;
  return {
    words: `write d, read ${value}`,
    whyNot: whyUnreadable(state, wanted) ?? (lower.length < readQuorum ? outranked : undefined),
    why: `The query can miss the unfinished write of ${taggedText(wanted)}. Then d gets at most the tag ${wanted.version}.${READER}, so ${value} outranks it and can still appear.`,
    isReached: continuesWith(state, ['d', value]),
    plan(take) {
      take(`write ${READER}`, idsOf(lower).slice(0, readQuorum));
      take('store d', idsOf(copies));
      take(`read ${READER}`, quorumFor(state, wanted));
    },
  };
}

function whyReadable(state: RegisterState, first: Entry, second: Entry | undefined): string {
  const among = (entry: Entry) =>
    `${taggedText(entry)} has the highest tag among ${listOf(quorumFor(state, entry).toSorted())}`;
  if (second === undefined) return `One copy in the quorum is enough, and ${among(first)}.`;
  return isNewer(first, second)
    ? `This is a new-old inversion. The first read does not write ${taggedText(first)} back, so afterwards ${among(second)}.`
    : `The first read can miss ${taggedText(second)}, as ${among(first)}. The unfinished write of ${second.value} can still appear after its writer’s crash.`;
}

function whyUnreadable({ copies, readQuorum }: RegisterState, wanted: Entry): string | undefined {
  if (!copies.some(({ entry }) => entry?.value === wanted.value)) return `No replica holds ${taggedText(wanted)}.`;
  const higher = copies.filter(({ entry }) => isNewer(entry, wanted));
  if (copies.length - higher.length >= readQuorum) return undefined;
  return `${listOf(idsOf(higher))} hold higher tags than ${taggedText(wanted)}, and any ${readQuorum} replicas include one of them.`;
}

function quorumFor({ copies, readQuorum }: RegisterState, wanted: Entry): readonly ProcessId[] {
  const holders = copies.filter(({ entry }) => entry?.value === wanted.value);
  return idsOf([...holders, ...copies.filter(({ entry }) => isNewer(wanted, entry))]).slice(0, readQuorum);
}

function continuesWith(before: RegisterState, values: readonly string[]): (state: RegisterState) => boolean {
  return ({ history }) => values.every((value, place) => history[before.history.length + place]?.value === value);
}

function idsOf(copies: readonly Copy[]): readonly ProcessId[] {
  return copies.map(({ id }) => id);
}

/**
 * What has happened up to the playhead: the facts from the trace, and the narrator's other moments, called "news"
 * (docs/dev/history.md).
 */

import { asSentence, joined, splitSentences, withoutStop } from '../../core/base/words.ts';
import type { ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { stagesOf, statedMatches } from '../goal.ts';
import { isSkipped } from '../marks/marked-moments.ts';
import { aboutOf } from '../moments/about.ts';
import { faultOccurrencesAt } from '../moments/fault-occurrences.ts';
import { processesIn } from '../moments/labels.ts';
import { type Moment, momentOfEvent } from '../moments/moment.ts';
import { factsOf, inOrder } from './facts.ts';
import type { Fact, RowKind, RowProgress } from './row.ts';

/** A history row, independent of the playhead. */
export interface Row extends Omit<Fact, 'tells' | 'stop'> {
  /** The moments whose sentence is about this row. */
  readonly moments: readonly Moment[];
  /** The routine steps of a request. */
  readonly steps: readonly Step[];
  /** The later times at which the same happens again. */
  readonly repeats: readonly TrueTime[];
  /** The row comes from one of the narrator's moments, not from a fact. */
  readonly isNews?: true;
  /** The author has written `text`, so it has names and no ids. */
  readonly isOwnText?: boolean;
}

export interface Step {
  readonly at: TrueTime;
  readonly text: string;
}

/** A row as it stands at the playhead. */
export interface ShownRow extends Omit<Row, 'growth' | 'repeats'>, RowProgress {
  /** A lower bound on how often this has happened. A repeat is missed if a more important event shares its instant. */
  readonly times: number;
  /** The sentence above the picture is about this row. */
  readonly isCurrent: boolean;
}

/** All rows of the run. `moments` may cover only some chapters. The outcome does not get a row. */
export function historyOf(run: Simulation, moments: readonly Moment[]): readonly Row[] {
  const facts = factsOf(run).filter(({ at }) => !isSkipped(run, at));
  const momentsByFact = Map.groupBy(
    moments.filter(({ event }) => event !== undefined),
    (moment) => factOfMoment(run, moment, facts),
  );
  const news = (momentsByFact.get(undefined) ?? []).map((moment) => newsRow(run, moment));
  return joinedRepeats(
    [...facts.map((fact) => factRow(run, fact, momentsByFact.get(fact) ?? [])), ...news].sort(inOrder),
  );
}

/** Merges news rows with the same text, unless a fault starts or ends between them. */
function joinedRepeats(rows: readonly Row[]): readonly Row[] {
  let faults = 0;
  const groups = Map.groupBy(rows, (row) => {
    if (row.kind === 'fault' || row.kind === 'end') faults += 1;
    return row.isNews ? `${faults} ${row.text} ${row.growth(row.at).note}` : row;
  });
  return [...groups.values()].flatMap(([first, ...more]) => {
    if (first === undefined || more.length === 0) return first ?? [];
    const repeats = [...first.repeats, ...more.flatMap((row) => [row.at, ...row.repeats])];
    return { ...first, repeats, moments: [first, ...more].flatMap((row) => row.moments) };
  });
}

/** The history as it is known at `at`. With `process`, only its own rows. */
export function historyUpTo(rows: readonly Row[], at: TrueTime, process?: ProcessId): readonly ShownRow[] {
  const past = rows.filter((row) => row.at <= at);
  // Among the rows of one instant, prefer the one that has a sentence.
  const rankOf = (row: Row) => Math.max(2 * row.at, 2 * (row.moments.findLast((one) => one.at <= at)?.at ?? -1) + 1);
  const current = past.reduce((best, row) => (best && rankOf(best) > rankOf(row) ? best : row), past[0]);
  return past
    .filter(({ processes }) => process === undefined || processes.includes(process))
    .map((row) => {
      const { growth, repeats, steps, ...rest } = row;
      const times = 1 + repeats.filter((time) => time <= at).length;
      return {
        ...rest,
        ...growth(at),
        steps: steps.filter((step) => step.at <= at),
        times,
        isCurrent: row === current,
      };
    });
}

/**
 * The fact that a moment belongs to, because it repeats the fact or is a routine step of it. Undefined if the moment
 * needs its own row.
 */
function factOfMoment(run: Simulation, moment: Moment, facts: readonly Fact[]): Fact | undefined {
  const { at, event = 0, weight, result, why } = moment;
  const find = (...kinds: readonly RowKind[]) =>
    facts.find((fact) => fact.at <= at && kinds.includes(fact.kind) && fact.tells(event));
  if (isGoal(run, at)) return undefined;
  if (result === 'broken') return facts.find((fact) => fact.kind === 'broken' && fact.at === at);
  // A routine step is a moment only because a fault shares its instant.
  const isRoutine = withoutFaults(run, moment).weight === 'detail' && moment.ownText === undefined;
  const isFaultNow = (fact: Fact) => fact.at === at && ['fault', 'end'].includes(fact.kind);
  const fault = find('fault', 'end') ?? (isRoutine && weight !== 'harm' ? facts.findLast(isFaultNow) : undefined);
  if (fault !== undefined || weight === 'harm') return fault;
  const isCall = ['invoke', 'respond'].includes(run.trace.kind(event));
  const isFired = (fact: Fact) =>
    fact.about === 'trigger' && fact.at === at && fact.processes.includes(moment.process ?? '');
  return (
    find('lead') ??
    facts.find(isFired) ??
    (why && !isCall ? undefined : weight === 'key' && !isCall ? find('request') : find('request', 'requests'))
  );
}

function factRow(run: Simulation, { tells, stop: _, ...fact }: Fact, moments: readonly Moment[]): Row {
  const isRequest = fact.kind === 'request' || fact.kind === 'requests';
  const isStep = ({ event = 0, ownText }: Moment) => ownText || !['invoke', 'respond'].includes(run.trace.kind(event));
  const steps = isRequest
    ? moments.filter(isStep).map((one) => ({ at: one.at, text: one.ownText ?? lineOf(run, one) }))
    : [];
  const [own] = isRequest ? [] : moments;
  // A process's reaction to a triggered timer goes in the trigger's row, not in a row of its own.
  const reaction = own && !tells(own.event ?? 0) && fact.about === 'trigger' && asSentence(lineOf(run, own));
  const remark = own?.ownText ?? joined([reaction, own?.why && asSentence(own.why)]).toString();
  return {
    ...fact,
    processes: [...new Set([...fact.processes, ...moments.flatMap((one) => processesOf(run, one))])],
    moments,
    steps,
    repeats: [],
    growth: (at) => {
      const grown = fact.growth(at);
      return own && remark && own.at <= at ? { ...grown, note: joined([remark, grown.note]) } : grown;
    },
  };
}

function newsRow(run: Simulation, moment: Moment): Row {
  const { at, event = 0, weight, ownText, repeats = [] } = moment;
  const text = ownText ?? (isGoal(run, at) ? moment.text : lineOf(run, moment));
  // The note keeps all remaining sentences of a harm. For other news, it keeps those with a highlighted phrase.
  const isKept = (one: string) =>
    !text.includes(withoutStop(one)) && (weight === 'harm' || hasHighlight(run, moment, one));
  const rest = joined(sentencesOf(run, moment).filter(isKept));
  const note = ownText === undefined && (moment.why ? asSentence(moment.why) : rest);
  return {
    at,
    event,
    kind: weight === 'harm' ? 'harm' : 'news',
    text,
    isNews: true,
    isOwnText: ownText !== undefined,
    processes: processesOf(run, moment),
    moments: [moment],
    steps: [],
    repeats,
    growth: () => ({ note: String(note || '') || undefined }),
  };
}

/** A longer line is replaced by the moment's title, if that title has a process as its subject. */
const LONGEST_LINE = 100;

/**
 * A moment's text for the history: the sentence with a highlighted phrase. If that sentence does not start with a
 * process, the sentences before it are included for context.
 */
function lineOf(run: Simulation, moment: Moment): string {
  if (moment.marks?.some(({ kind }) => kind === 'title')) return moment.title;
  const { title } = withoutFaults(run, moment);
  const hasSubject = (text: string) => processesIn(run, [text]).some((id) => text.startsWith(`${id} `));
  const sentences = sentencesOf(run, moment);
  const place = Math.max(
    sentences.findIndex((one) => hasHighlight(run, moment, one)),
    0,
  );
  const point = sentences[place] ?? title;
  const line = String(withoutStop(hasSubject(point) ? point : joined(sentences.slice(0, place + 1))));
  return line.length > LONGEST_LINE && hasSubject(title) ? title : line;
}

function hasHighlight(run: Simulation, moment: Moment, sentence: string): boolean {
  return Object.values(withoutFaults(run, moment).said.phrases).some(({ text }) => sentence.includes(text));
}

/** The moment without the text about faults at the same instant, because those have their own rows. */
function withoutFaults(run: Simulation, moment: Moment): Moment {
  return (faultOccurrencesAt(run, moment.at).length > 0 && momentOfEvent(run, moment.event ?? 0)) || moment;
}

function sentencesOf(run: Simulation, moment: Moment): readonly string[] {
  return splitSentences(withoutFaults(run, moment).said.text);
}

function processesOf(run: Simulation, moment: Moment): readonly ProcessId[] {
  return [...new Set([...(moment.process === undefined ? [] : [moment.process]), ...aboutOf(run, moment).processes])];
}

function isGoal(run: Simulation, at: TrueTime): boolean {
  return [...statedMatches(run), ...stagesOf(run)].some((one) => one.at === at);
}

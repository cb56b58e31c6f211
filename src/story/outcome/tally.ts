/** What a finished run comes to, item by item: broken claims, work, and the protocol's results. */

import { alreadySays } from '#say';
import * as strings from '#strings/closing.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { firstSentences, timeText } from '../../core/base/words.ts';
import { requestText, resultText } from '../../core/model/trace/operation-text.ts';
import type { OperationJob } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { amountText } from '../../core/sim/protocol/amount-text.ts';
import type { Job, RunResult } from '../../core/sim/protocol/work.ts';
import { resultsOf } from '../effects/measures.ts';
import { aboutOf } from '../moments/about.ts';
import { nameOf, withNames } from '../names.ts';
import { countOf, shownClaims } from '../standing.ts';
import { type Entry, plannedAccountOf } from './account.ts';
import type { Outcome } from './outcome.ts';

/** `bad`: damage that breaks no claim. `open`: more time would do it. */
export type Mark = 'good' | 'open' | 'bad' | 'broken';

export type TallyItem =
  | { readonly kind: 'claim'; readonly heading: string; readonly text: string }
  | WorkItem
  | { readonly kind: 'result'; readonly text: string; readonly value: string; readonly isHarm: boolean }
  | { readonly kind: 'note'; readonly text: string; readonly mark: Mark };

export interface WorkItem {
  readonly kind: 'work';
  readonly text: string;
  readonly mark: Mark;
  /** One for each job, in the order in which they were due. */
  readonly jobs: readonly Mark[];
  /** Its jobs arise as the run goes, so their number says little while all are done. */
  readonly isOngoing: boolean;
  /** The same jobs, if they are a few operations of clients. */
  readonly operations: readonly OperationRow[];
}

export interface OperationRow {
  readonly client: string;
  readonly request: string;
  readonly fate: string;
  readonly mark: Mark;
}

const MAX_OPERATIONS = 6;
const MAX_RESULTS = 2;

/** What matters most comes first, so a picture may leave out the last items. Its texts have the processes' names. */
export function* tallyOf(run: Simulation, outcome: Outcome): Pieces<readonly TallyItem[]> {
  const claims = shownClaims(run);
  const [first, ...others] = claims.filter(({ standing }) => standing === 'broken').map(({ verdict }) => verdict);
  const broken: TallyItem[] = [];
  if (first !== undefined) {
    const { claim = first.claim } = run.protocol.monitors.find(({ id }) => id === first.claim) ?? {};
    const heading =
      first.type === 'safety' && first.at !== null ? strings.brokenAt(timeText(first.at)) : strings.broken;
    broken.push({ kind: 'claim', heading, text: withNames(run, firstSentences(claim, 1)) });
  }
  if (others.length > 0) broken.push({ kind: 'note', text: strings.moreBroken(others.length), mark: 'broken' });
  const { entries } = yield* plannedAccountOf(run);
  const work = (wanted: (entry: Entry) => boolean) => entries.filter(wanted).map((entry) => workItem(run, entry));
  const results = resultsOf(run).map((result) => ({ result, item: resultItem(run, result, outcome) }));
  const named = results.filter(({ item, result }) => item.isHarm || isNamed(run, outcome, result));
  // Beside damage, results and services that it has not touched would only confuse.
  const more = hasGoneWrong(outcome) ? [] : results.filter((one) => 'value' in one.result && !named.includes(one));
  // A tick for work that is done would hide that it was done wrongly.
  const isSpoiled = first !== undefined || named.some(({ item }) => item.isHarm);
  const holding = countOf(claims, 'holds');
  return [
    ...broken,
    ...work(({ status }) => status !== 'done'),
    ...named.slice(0, MAX_RESULTS).map(({ item }) => item),
    ...work(({ status, work }) => status === 'done' && !work.isOngoing && !isSpoiled),
    ...work(({ status, work }) => status === 'done' && work.isOngoing === true && !hasGoneWrong(outcome)),
    ...more.slice(0, Math.max(0, MAX_RESULTS - named.length)).map(({ item }) => item),
    ...(first || holding === 0 ? [] : [{ kind: 'note', text: strings.claimsHold(holding), mark: 'good' } as const]),
  ];
}

export function hasGoneWrong({ result }: Outcome): boolean {
  return result === 'allowed' || result === 'broken';
}

/** Whether the result's value was put into the outcome's sentence. A single digit is in many by chance. */
function isNamed(run: Simulation, outcome: Outcome, result: RunResult): boolean {
  const { processes, values } = aboutOf(run, outcome);
  const value = textOf(result);
  return value.length > 1 && (alreadySays(outcome.said, value) || [...processes, ...values].includes(value));
}

function textOf(result: RunResult): string {
  return 'value' in result ? (result.text ?? amountText(result.value, result.unit)) : result.text;
}

const MARKS = { done: 'good', pending: 'open', short: 'bad' } as const;

function workItem(run: Simulation, { work, tally, jobs, undone, status }: Entry): WorkItem {
  const atEnd = [...jobs].map(([key, job]) => undone.get(key) ?? job);
  const markOf = (job: Job): Mark => (job.status === 'done' ? 'good' : MARKS[status]);
  const operations = atEnd.length <= MAX_OPERATIONS && atEnd.every(isOperation) ? atEnd : [];
  return {
    kind: 'work',
    text: withNames(run, work.tell(tally)),
    mark: MARKS[status],
    jobs: atEnd.map(markOf),
    isOngoing: work.isOngoing === true,
    operations: operations.map((job) => ({
      client: nameOf(run, job.process ?? ''),
      request: requestText(job.input),
      fate: fateOf(job),
      mark: markOf(job),
    })),
  };
}

function isOperation(job: Job): job is OperationJob {
  return 'input' in job && 'operation' in job;
}

/** A protocol may ask more of a job than an answer, or less. */
function fateOf({ status, operation, isUnsent }: OperationJob): string {
  if (status === 'refused') return strings.failed;
  if (operation?.status !== 'ok' && status === 'done') return strings.done;
  if (operation?.status !== 'ok')
    return isUnsent ? strings.neverSent : operation?.status === 'unknown' ? strings.noAnswer : strings.notDone;
  if (status !== 'done') return strings.notDone;
  return operation.op === 'read' ? `→ ${resultText(operation.result)}` : strings.answered;
}

function resultItem(run: Simulation, result: RunResult, outcome: Outcome) {
  const isNumber = 'value' in result;
  const harm = isNumber
    ? result.cost?.kind === 'harm' &&
      !result.cost.isLessWorse &&
      result.value > 0 &&
      result.value >= (result.cost.from ?? 0)
    : (result.harm ?? 0) > 0;
  const isHarm = harm && hasGoneWrong(outcome);
  return { kind: 'result', text: withNames(run, result.name), value: withNames(run, textOf(result)), isHarm } as const;
}

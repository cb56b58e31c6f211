/** The random search's worker: tries runs, and shrinks the failure that was found. */

import { expose } from 'comlink';
import * as strings from '#strings/explore.ts';
import { canUseOtherScenario, counterexamplesFor } from '../../../analysis/explore/breaking/bases.ts';
import { createBreaker } from '../../../analysis/explore/breaking/search.ts';
import type { Lead } from '../../../analysis/explore/breaking/tries.ts';
import { firstHitOf, triesOf } from '../../../analysis/explore/search.ts';
import { shrink } from '../../../analysis/explore/shrink.ts';
import type { Space } from '../../../analysis/explore/space.ts';
import { isWhole } from '../../../analysis/explore/space.ts';
import { type Target, targetsOf } from '../../../analysis/explore/target.ts';
import { present } from '../../../core/base/assert.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { loadMistakeRuns } from '../../../protocols/mistake-runs.ts';
import { createProgressTimer, reportProgress } from '../../../scheduling/worker.ts';
import { loadSubject } from '../../document/catalog/read-subject.ts';

export interface ExploreRequest {
  /** The scenario to begin from, as text. */
  readonly text: string;
  /** The user's own run, if `text` has only a part of it. */
  readonly own?: string | undefined;
  /** Any one of them will do. */
  readonly targets: readonly Omit<Target, 'title'>[];
  readonly space: Space;
}

export interface ExploreResult {
  readonly text: string;
  readonly at: TrueTime;
  readonly message: string;
  readonly events: readonly EventId[];
  /** The run needs delays that the model of the asked scenario excludes. */
  readonly leavesModel?: boolean;
}

/** The progress of shrinking. */
export interface ExploreProgress {
  readonly attempts: number;
  readonly result: ExploreResult;
}

const report = reportProgress<ExploreProgress>;
const api = { firstHit, shrinkHit, firstLead, shrinkLead };
export type ExploreApi = typeof api;
expose(api);

/** A worker serves one search. */
let opened: ReturnType<typeof open> | undefined;
let breaking: ReturnType<typeof openBreaking> | undefined;

async function read(text: string) {
  const subject = await loadSubject(text);
  if (!subject.ok) throw new Error(subject.error[0]?.message);
  return { base: subject.value.scenario, protocol: subject.value.protocol };
}

async function open({ text, own, targets: wanted, space }: ExploreRequest) {
  const { base, protocol } = await read(text);
  const targets = targetsOf(protocol).filter(({ kind, id }) =>
    wanted.some((one) => one.kind === kind && one.id === id),
  );
  if (targets.length === 0) throw new Error(strings.whatWasAskedForDoes);
  const shard = { index: 0, count: 1 };
  const kept =
    canUseOtherScenario(base, targets) && isWhole(space, base, protocol) ? await loadMistakeRuns(protocol) : [];
  const first = [...(own === undefined ? [] : [(await read(own)).base]), ...counterexamplesFor(base, kept)];
  return { protocol, tries: triesOf({ base, first, protocol, targets, space, shard }) };
}

async function openBreaking(text: string) {
  const { base, protocol } = await read(text);
  return { protocol, ...createBreaker({ scenario: base, protocol, kept: await loadMistakeRuns(protocol) }) };
}

/** `text` is a scenario that changes a rule. */
async function firstLead(text: string, first: number, end: number, toBeat?: Lead): Promise<Lead | undefined> {
  breaking ??= openBreaking(text);
  return (await breaking).firstLead(first, end, toBeat);
}

/** The text of the short run. */
async function shrinkLead(text: string, lead: Lead): Promise<string> {
  breaking ??= openBreaking(text);
  const { protocol, shortRun } = await breaking;
  return printText(shortRun(lead).scenario, protocol);
}

async function firstHit(request: ExploreRequest, first: number, end: number): Promise<number | undefined> {
  opened ??= open(request);
  return firstHitOf((await opened).tries, first, end);
}

/** `position` is the index of a run that reaches the target. */
async function shrinkHit(request: ExploreRequest, position: number): Promise<ExploreResult> {
  opened ??= open(request);
  const { protocol, tries } = await opened;
  const found = present(tries(position), 'hit of the try');
  const isProgressDue = createProgressTimer();
  let smallest = found;
  const result = (): ExploreResult => {
    const { at, message, events } = smallest.hit;
    return { text: printText(smallest.scenario, protocol), at, message, events };
  };
  report({ attempts: 0, result: result() });
  for (const attempt of shrink(found, protocol, found.hit.target)) {
    smallest = attempt.smallest;
    if (isProgressDue()) report({ attempts: attempt.attempts, result: result() });
  }
  return result();
}

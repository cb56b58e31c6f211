/** Did the nodes do enough for a pass to mean something? A node that hardly answers gives no wrong answer either. */
import { count, timeText } from '../../../core/base/words.ts';
import type { Micros } from '../../../core/model/scenario.ts';
import { aimedAt, endOf } from '../../../core/sim/engine/script.ts';
import { loadLengthOf } from '../settings.ts';
import type { Tape } from '../tape.ts';
import type { Finding, TestOperation } from './workload.ts';

type History = readonly TestOperation[];
type Test = Pick<Tape, 'settings' | 'faults'>;
/** `why` is a clause, and `first` the first of the unsuccessful operations that it speaks of. */
type Lack = { readonly why: string; readonly first: TestOperation } | undefined;

/** Low enough for a cluster in which only the leader serves clients. */
const MIN_SERVED_SHARE = 1 / 20;
/** Work must go on beyond this share of the load. */
const MIN_WORKING_SHARE = 1 / 4;
/** Fewer errors at the end can be chance. */
const MIN_LAST_ERRORS = 5;
/** A fault that begins this soon after an operation may have hit it. */
const UNDER_WAY: Micros = 1_000_000;

export function checkSuccesses(history: History, test: Test): Finding {
  if (history.length === 0)
    return { verdict: 'undecided', message: 'Undecided: no operation was tried.', operations: [] };
  const load = history.filter(({ final }) => !final);
  const workingUntil = (history[0]?.invokeAt ?? 0) + MIN_WORKING_SHARE * loadLengthOf(test.settings);
  /** The operations after the last that `works`, if that came early and no fault explains them. */
  const restAfter = (some: History, works: (one: TestOperation) => boolean): History => {
    const rest = some.slice(some.findLastIndex(works) + 1);
    const isEarly = (rest[0]?.invokeAt ?? 0) <= workingUntil;
    return isEarly && !rest.every((one) => meetsFault(one, test)) ? rest : [];
  };
  const isServed = ({ status, error = '' }: TestOperation): boolean =>
    status === 'ok' || (test.settings.workload === 'lin-kv' && /^error 2[02]\b/.test(error));
  const lack =
    inGroups(history, 'f', (some) => tooFew(some, isServed)) ??
    inGroups(load.filter(isRequest), 'node', (some) => silent(restAfter(some, (one) => !hasTimedOut(one)))) ??
    inGroups(load, 'f', (some) => givenUp(restAfter(some, isServed))) ??
    inGroups(history, 'node', noFinalRead) ??
    missingEcho(history, test);
  if (lack === undefined)
    return { verdict: 'holds', message: 'Each kind of operation succeeded often enough.', operations: [] };
  const { why, first } = lack;
  const message = `Undecided: ${why}. The first went to ${first.node} (${first.error ?? 'no answer'}).`;
  return { verdict: 'undecided', message, operations: [history.indexOf(first)] };
}

function inGroups(history: History, field: 'f' | 'node', find: (some: History) => Lack): Lack {
  const values = [...new Set(history.map((one) => one[field]))];
  return values.map((value) => find(history.filter((one) => one[field] === value))).find(Boolean);
}

function tooFew(some: History, isServed: (one: TestOperation) => boolean): Lack {
  const others = some.filter(({ status }) => status !== 'ok');
  const [first] = others;
  if (first === undefined) return undefined;
  const attempts = count(some.length, 'attempt');
  if (others.length === some.length) return { why: `no ${nameOf(first)} succeeded in ${attempts}`, first };
  if (some.filter(isServed).length >= MIN_SERVED_SHARE * some.length) return undefined;
  return { why: `${nameOf(first)} did not succeed in ${others.length} of ${attempts}`, first };
}

function silent(rest: History): Lack {
  const [first] = rest;
  return first && { why: `${first.node} answered no request of the load from ${timeText(first.invokeAt)} on`, first };
}

function givenUp(rest: History): Lack {
  const [first] = rest;
  if (first === undefined || (rest.length < MIN_LAST_ERRORS && !rest.some(hasTimedOut))) return undefined;
  return { why: `no ${nameOf(first)} of the load succeeded from ${timeText(first.invokeAt)} on`, first };
}

function noFinalRead(some: History): Lack {
  const reads = some.filter(({ final, f }) => final && f === 'read');
  const [first] = reads;
  if (first === undefined || reads.some(({ status }) => status === 'ok')) return undefined;
  return { why: `what ${first.node} holds is unknown, because none of its final reads succeeded`, first };
}

function missingEcho(history: History, test: Test): Lack {
  const missing = history.filter((one) => one.f === 'echo' && one.status !== 'ok' && !meetsFault(one, test));
  const [first] = missing;
  return first && { why: `${count(missing.length, 'request')} got no echo, which Maelstrom counts as an error`, first };
}

function meetsFault({ invokeAt }: TestOperation, { faults }: Test): boolean {
  return faults.some(
    (fault) =>
      aimedAt(fault) !== undefined || (fault.at <= invokeAt + UNDER_WAY && invokeAt <= (endOf(fault) ?? fault.at)),
  );
}

function hasTimedOut({ error = '' }: TestOperation): boolean {
  return error.startsWith('timeout');
}

/** The crash of a log's client asks no node. */
function isRequest({ f }: TestOperation): boolean {
  return f !== 'crash';
}

function nameOf({ f }: TestOperation): string {
  return f === 'assign' ? 'list_committed_offsets' : f;
}

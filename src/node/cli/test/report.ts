/** The result of a run, in words and as JSON. */

import { type Explanation, explain } from '../../../analysis/programs/mistake-text.ts';
import type { TestResult } from '../../../analysis/programs/result.ts';
import { mayHaveClues } from '../../../analysis/programs/story/find-clues.ts';
import { tellTape } from '../../../analysis/programs/story/tell-tape.ts';
import { hashOf } from '../../../analysis/programs/tape-file.ts';
import { faultsReached, whatWasTried } from '../../../analysis/programs/tried.ts';
import { witnessesOf } from '../../../analysis/programs/workloads/operation-text.ts';
import type { Finding, TestOperation } from '../../../analysis/programs/workloads/workload.ts';
import { count, timeText } from '../../../core/base/words.ts';
import { printFaultLine } from '../../../core/scenario/text/print.ts';
import { grouped, withProgress } from '../stderr.ts';

const MAX_FAULTS_SHOWN = 5;
const MAX_OPERATIONS_SHOWN = 12;
const LABEL_WIDTH = 16;
const HEADLINES = { holds: 'Passed.', violated: 'Failed.', undecided: 'Undecided:' } as const;

/** `command` is the command line of this run alone. */
export function jsonOf(result: TestResult, command: string): object {
  const { tape, judgement, history, mistake } = result;
  const explanation = explain(result);
  return {
    verdict: judgement.verdict,
    message: judgement.message,
    workload: tape.settings.workload,
    repeatable: tape.repeatable,
    seed: tape.settings.seed,
    hard: tape.settings.hard === true,
    hash: tape.repeatable ? hashOf(tape) : undefined,
    operations: history.length,
    counts: judgement.counts,
    availability: judgement.availability,
    messages: result.messages,
    messagesPerOperation: judgement.messagesPerOperation,
    stableLatencies: judgement.stableLatencies,
    faults: tape.faults.map(printFaultLine),
    tried: whatWasTried(result),
    checks: judgement.checks.map(({ name, verdict, message }) => ({ name, verdict, message })),
    witness: witnessesOf(judgement, history).map(({ operation }) => operationJson(operation)),
    clues: cluesOf(result).map(({ at, title, text }) => ({ atMs: at / 1000, title, text })),
    lost: judgement.lost,
    notes: judgement.notes,
    ...(mistake === undefined ? { suspect: explanation } : { mistake: { kind: mistake.kind, ...explanation } }),
    command,
  };
}

function operationJson({ client, node, f, value, status, result, error, invokeAt, returnAt }: TestOperation): object {
  return {
    client,
    node,
    f,
    value,
    status,
    result,
    error,
    startMs: invokeAt / 1000,
    endMs: returnAt && returnAt / 1000,
  };
}

export function summaryOf(result: TestResult): readonly string[] {
  const { tape, judgement, history, mistake } = result;
  const { workload, nodeCount, concurrency, timeLimit, seed, hard } = tape.settings;
  const title = `${workload}: ${count(nodeCount, 'node')}, ${count(concurrency, 'client')}, ${timeLimit} s, ${hard ? 'hard run, ' : ''}seed ${seed}`;
  if (mistake !== undefined)
    return [title, '', `Stopped at ${timeText(mistake.at)}, after ${count(history.length, 'operation')}.`];
  const violations = judgement.checks.filter(({ verdict }) => verdict === 'violated');
  return [
    title,
    ...figures(result),
    ...(violations.length > 0 ? violations : [judgement]).flatMap((finding) => findingLines(finding, history)),
    ...clueLines(result),
    ...(judgement.verdict === 'holds' ? whatWasTried(result) : []),
    ...judgement.notes.map((text) => `Note: ${text}`),
  ];
}

function clueLines(result: TestResult): readonly string[] {
  const lines = cluesOf(result).map(
    ({ at, title, text }) => `${timeText(at).padStart(10)}  ${title ? `${title}: ` : ''}${text}`,
  );
  return lines.length === 0 ? [] : ['', 'What the messages show:', ...lines];
}

/** The same as on the page. They need a replay of the whole tape. */
function cluesOf(result: TestResult) {
  if (!mayHaveClues(result)) return [];
  const { clues, trace } = withProgress(tellTape(result), () => 'Failed. Looking for the cause');
  return clues.map(([event, { title, text }]) => ({ at: trace.at(event), title, text }));
}

export function explanationLines({ node, sentence, advice, line, log }: Explanation): readonly string[] {
  return [
    sentence,
    ...(line?.trim() ? [`  ${line}`] : []),
    advice,
    log.length === 0 ? `${node} wrote nothing to standard error.` : `The last lines of ${node}'s standard error:`,
    ...log.map((text) => `  ${text}`),
  ];
}

export function verdictLine({ verdict, message }: Finding): string {
  return message.startsWith(HEADLINES[verdict]) ? message : `${HEADLINES[verdict]} ${message}`;
}

function figures({ tape, judgement, messages }: TestResult): readonly string[] {
  const { counts, messagesPerOperation, stableLatencies } = judgement;
  const outcomes =
    counts.ok === counts.all
      ? 'all succeeded'
      : `${grouped(counts.ok)} succeeded, ${grouped(counts.fail)} failed, ${grouped(counts.unknown)} unknown`;
  const reached = faultsReached(tape);
  const faults = reached.slice(0, MAX_FAULTS_SHOWN).map(printFaultLine);
  if (reached.length > faults.length) faults.push(`and ${reached.length - faults.length} more`);
  if (tape.faults.length === 0 && tape.settings.nemesis.length > 0)
    faults.push('none: the nemesis hit no node with this seed');
  const rows = {
    Operations: [counts.all === 0 ? 'none' : `${grouped(counts.all)} (${outcomes})`],
    Messages: [
      `${messagesPerOperation.toFixed(2)} per operation (${grouped(messages.betweenServers)} between servers)`,
    ],
    'Stable latency': stableLatencies
      ? [`median ${grouped(stableLatencies.median)} ms, maximum ${grouped(stableLatencies.max)} ms`]
      : [],
    Faults: faults,
  };
  return Object.entries(rows).flatMap(([label, lines]) =>
    lines.map((line, index) => `  ${(index === 0 ? label : '').padEnd(LABEL_WIDTH)}${line}`),
  );
}

function findingLines(finding: Finding, history: readonly TestOperation[]): readonly string[] {
  const operations = witnessesOf(finding, history);
  const hidden = operations.length - MAX_OPERATIONS_SHOWN;
  const lines = operations
    .slice(-MAX_OPERATIONS_SHOWN)
    .map(({ operation: one, text }) => `${timeText(one.invokeAt).padStart(10)}  ${one.client} to ${one.node}  ${text}`);
  return ['', verdictLine(finding), ...(hidden > 0 ? [`  (--json has ${hidden} more)`] : []), ...lines];
}

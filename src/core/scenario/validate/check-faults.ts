/** Validates faults: their targets must exist, and they must end after they start. */

import { listed, quote, unknownWord } from '../../base/sentences.ts';
import type { Fault } from '../../model/scenario.ts';
import { aimedAt, endOf } from '../../sim/engine/script.ts';
import { machineFor, parsePrompt, promptsOf, withUnlisted } from '../../sim/protocol/runtime.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { messagesIn, withProcesses, withTimes } from '../../sim/staging/lines.ts';
import { readRole } from '../../sim/staging/roles.ts';
import { toUnresolvedLine } from '../../sim/staging/written.ts';
import { delaysOf } from '../../sim/statechart/chart-nodes.ts';
import { FAULT_SYNTAX } from '../fault-syntax.ts';
import type { CheckedJson } from '../json/json-schema.ts';
import { readAddress } from '../json/json-values.ts';
import { MAX_DURATION } from '../limits.ts';
import { currentName } from '../old-names.ts';
import type { ProblemList } from '../problems.ts';
import { formatMicros } from '../units.ts';
import { wrongLink } from './cast.ts';
import { type LineContext, namedFirst, readTimes, standsForProcess } from './check-staged.ts';

export function readFaults(entries: NonNullable<CheckedJson['faults']>, context: LineContext): readonly Fault[] {
  const { problems, protocol, cast } = context;
  return entries.map((entry, index) => {
    const path = `faults[${index}]`;
    const { when: condition, after: _, for: __, ...fields } = entry;
    const timed = withTimes<Fault>({ ...fields, at: 0 }, readTimes(entry, path, problems));
    const line = withProcesses(withCurrentTimer(timed, protocol), (word) => namedFirst(word, context));
    const isFilter = messagesIn(line) !== undefined;
    if ('until' in line && 'ends' in line) problems.add(`${path}.ends`, 'the line has an end already');
    if (('until' in line || 'ends' in line) && !FAULT_SYNTAX[line.kind].lasting && !isFilter)
      problems.add(`${path}.until`, `${line.kind} happens at one instant: it has no end`);
    if (condition === undefined && (endOf(line) ?? 0) > MAX_DURATION)
      problems.add(`${path}.for`, `the fault must end by ${formatMicros(MAX_DURATION)}`);
    if (condition !== undefined && aimedAt(line) !== undefined && !isFilter)
      problems.add(
        `${path}.message`,
        'an address names one message whenever it is sent; after a condition, name a kind of message',
      );
    checkEnd(line, path, problems);
    checkTarget(line, path, context);
    return toUnresolvedLine({ line, condition }, cast);
  });
}

function withCurrentTimer(fault: Fault, { id }: ProtocolDefinition): Fault {
  return fault.kind === 'trigger' ? { ...fault, timer: currentName(id, 'timer', fault.timer) } : fault;
}

function checkEnd(fault: Fault, path: string, problems: ProblemList): void {
  if (!('until' in fault) || fault.until === undefined || fault.until > fault.at) return;
  problems.add(
    `${path}.until`,
    `must be after the beginning: ${formatMicros(fault.until)} is not after ${formatMicros(fault.at)}`,
  );
}

function checkTarget(fault: Fault, path: string, context: LineContext): void {
  if ('message' in fault) checkMessage(fault.message, `${path}.message`, context);
  else if (fault.kind === 'partition') checkGroups(fault.groups, `${path}.groups`, context);
  else if ('from' in fault) checkLink(fault, path, context);
  else if (fault.kind !== 'hold') standsForProcess(fault.process, `${path}.process`, context);
  if (fault.kind === 'trigger') {
    if ((fault.label ?? fault.dashed) !== undefined && context.protocol.logicalClock === undefined)
      context.problems.add(path, 'label and dashed are only for the sheets of lamport and vector');
    if (/[\p{Cc}\p{Cs}]/u.test(fault.label ?? ''))
      context.problems.add(`${path}.label`, 'a label is one line of printable characters');
    const { processes, clients } = context.cast;
    const possible = [...processes, ...clients].includes(fault.process) ? [fault.process] : processes;
    const prompts = possible.flatMap((id) => promptsOf(context.protocol, id, processes));
    const timers = [...context.protocol.timers, ...prompts].map(({ name }) => name);
    // The page offers only the timers above, but a counterexample of `verify` may need any timer of the chart.
    const ofChart = possible.flatMap((id) => delaysOf(machineFor(context.protocol, id, clients.includes(id))));
    const prompt = parsePrompt(prompts, fault.timer);
    if (!prompt.ok) context.problems.add(`${path}.timer`, prompt.error);
    else if (prompt.value === undefined)
      checkName(fault.timer, 'timer', [...new Set([...timers, ...ofChart])], path, context);
  }
  // A client that forgot its request numbers would be another client, and its operations could not be told apart.
  if (fault.kind === 'wipe' && context.cast.clients.includes(fault.process))
    context.problems.add(
      `${path}.process`,
      `${quote(fault.process)} is a client: it can crash, but it cannot be wiped`,
    );
  if (fault.kind === 'corrupt') checkName(fault.behaviour, 'behaviour', context.protocol.behaviours, path, context);
}

function checkName(
  name: string,
  noun: 'timer' | 'behaviour',
  known: readonly string[],
  path: string,
  { problems, protocol }: LineContext,
): void {
  if (!known.includes(name)) problems.add(`${path}.${noun}`, unknownWord(name, `no ${noun} of ${protocol.id}`, known));
}

function checkMessage(message: string, path: string, { cast, problems, protocol }: LineContext): void {
  const link = readAddress(message);
  if (link === undefined) return;
  const prompts = withUnlisted(promptsOf(protocol, link.from, cast.processes));
  if (link.from === link.to && prompts.some(({ to, joins }) => joins && to === link.to)) return;
  const unknownId = [link.from, link.to].find((id) => !cast.processes.includes(id) && !cast.clients.includes(id));
  const error =
    unknownId === undefined
      ? wrongLink(link.from, link.to, cast)
      : `${quote(unknownId)} is no process of this run${listed(cast.processes)}`;
  if (error !== undefined) problems.add(path, `${quote(message)} can never be sent: ${error}`);
}

function checkGroups(groups: readonly (readonly string[])[], path: string, context: LineContext): void {
  const seen = new Set<string>();
  for (const [group, members] of groups.entries()) {
    for (const [index, member] of members.entries()) {
      const memberPath = `${path}[${group}][${index}]`;
      if (standsForProcess(member, memberPath, context) && seen.has(member) && !isRepeatable(member, context))
        context.problems.add(memberPath, `${quote(member)} is in two places`);
      seen.add(member);
    }
  }
}

function checkLink(fault: Extract<Fault, { kind: 'cut' | 'degrade' }>, path: string, context: LineContext): void {
  const { cast, problems } = context;
  if (
    fault.kind === 'degrade' &&
    fault.loss === undefined &&
    fault.duplicate === undefined &&
    fault.delay === undefined
  ) {
    problems.add(path, 'a link is degraded by at least one of loss, duplicate and delay');
  }
  const known = (['from', 'to'] as const).map(
    (side) => fault[side] === '*' || standsForProcess(fault[side], `${path}.${side}`, context),
  );
  if (fault.from === '*' || fault.to === '*' || known.includes(false) || isRepeatable(fault.to, context)) return;
  const error = wrongLink(fault.from, fault.to, cast);
  if (error !== undefined) problems.add(`${path}.to`, error);
}

/** A role that a line names twice stands for two of its holders. */
function isRepeatable(word: string, { cast, roles }: LineContext): boolean {
  const read = cast.processes.includes(word) ? undefined : readRole(word, roles);
  return read !== undefined && read.rank === undefined;
}

/** Chooses the few moments that explain a tape's verdict, and tells its outcome. */
import { asSaid, fromTrace, say, uncoloured, type Words, withPhrases } from '#say';
import { abridged, count, joined, lengthText } from '../../../core/base/words.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { aimedAt, endOf } from '../../../core/sim/engine/script.ts';
import type { OutcomeTelling, Telling } from '../../../core/sim/protocol/telling.ts';
import { isCut } from '../faults.ts';
import { explainMistake } from '../mistake-text.ts';
import { nodesOf } from '../settings.ts';
import { itemsOf } from '../workloads/answers.ts';
import { witnessesOf } from '../workloads/operation-text.ts';
import type { TestOperation } from '../workloads/workload.ts';
import type { Clue } from './clue.ts';
import type { ElementPath } from './element.ts';
import type { Replayed } from './replayed.ts';
import { captionAt, namesOf, tellFaults, tellLoss, tellOperation } from './sentences.ts';
import type { Flight } from './traffic.ts';

export interface Story {
  readonly told: ReadonlyMap<EventId, Telling>;
  /** Ascending: those of `told`, and of the faults that matter to them. */
  readonly times: readonly TrueTime[];
}

type Caption = readonly [event: EventId | undefined, telling: Telling];

const MAX_MOMENTS = 8;
const MAX_FAULT_MOMENTS = 4;
const MAX_WITNESSES = 4;
const MAX_ARROWS = 4;

export function storyOf(run: Replayed, path: ElementPath | undefined, clues: readonly Clue[]): Story {
  const { trace, tape } = run;
  const captions = new Map([
    ...(path ? elementCaptions(run, path) : clues.length > 0 ? [] : generalCaptions(run)),
    ...(path?.lackingRead ? [] : witnessCaptions(run)),
  ]);
  const byTime = new Map<TrueTime, readonly [EventId, Telling]>();
  for (const [event, telling] of [...clues, ...captions]) {
    if (event === undefined) continue;
    // The player tells one sentence for each instant.
    const [earlier = event, before = tellFaults(tape.faults, trace.at(event))] = byTime.get(trace.at(event)) ?? [];
    const told = {
      weight: before?.weight ?? 'key',
      ...telling,
      text: joined([before && uncoloured(before.text), telling.text]),
    };
    const clue = clues.find(([one]) => one === earlier)?.[1];
    byTime.set(trace.at(event), [event, clue && before ? withClue(told, clue, earlier < event) : told]);
  }
  const room = Math.min(MAX_FAULT_MOMENTS, Math.max(MAX_MOMENTS - byTime.size, 0));
  const times = new Set([...byTime.keys(), ...faultTimes(run, [...byTime.keys()], path, clues).slice(0, room)]);
  return { told: new Map(byTime.values()), times: [...times].sort((a, b) => a - b).slice(-MAX_MOMENTS) };
}

/** An answer at the instant of its clue. The picture has the messages of both. */
function withClue(answer: Telling, { title, text, focus }: Telling, isItsEffect: boolean): Telling {
  const chain = 1 + (isItsEffect ? (focus?.chain ?? 0) : 0);
  return {
    ...answer,
    title: isItsEffect ? title : answer.title,
    text: withPhrases(answer.text, asSaid(text).phrases),
    focus: { ...focus, chain, effects: false },
  };
}

export function outcomeOf({ judgement, mistake }: Replayed, path: ElementPath | undefined): OutcomeTelling {
  if (mistake !== undefined)
    return { text: fromTrace(explainMistake(mistake).sentence), title: 'Test stopped', result: 'allowed', isKey: true };
  const message = abridged(judgement.message, 220);
  if (judgement.verdict === 'undecided') return { text: fromTrace(message), title: 'Undecided', result: 'open' };
  if (judgement.verdict === 'holds') return { text: say`The test passes. ${message}`, title: 'Passed', result: 'fine' };
  if (path?.lackingRead === undefined)
    return { text: say`The test fails. ${message}`, title: 'Failed', result: 'allowed' };
  return {
    text: say`The test fails: <fault>element ${path.element} is lost</fault>. ${causeOfLoss(path, path.lackingRead.node)}`,
    title: 'Failed',
    result: 'allowed',
    focus: { sends: arrowsOf(path.failed) },
  };
}

export function causeOfLoss({ reached, failed, unsearched }: ElementPath, node: string): Words {
  if (reached.has(node)) return say`It reached ${node}, but is missing from that node’s last read.`;
  const lost = failed.filter(({ fate }) => fate === 'lost');
  if (lost.length === 0) return say`No message was found that brings it to ${node}.`;
  const receivers = namesOf([...new Set(lost.map(({ to }) => to))]);
  const loss = say`${count(lost.length, 'message')} with it to ${receivers} ${lost.length === 1 ? 'was' : 'were'} lost`;
  return unsearched > 0 || lost.length < failed.length
    ? say`${loss}.`
    : say`${loss}, and no later message repeats it there.`;
}

function elementCaptions(run: Replayed, path: ElementPath): readonly Caption[] {
  const { trace, eventOf, history } = run;
  const { element, add, lackingRead, carriers, failed } = path;
  const name = say`element ${element}`;
  const acknowledged = {
    text: say`${add.client} gives <now>${name}</now> to ${add.node}, and ${add.node} acknowledges it. It must now reach every node.`,
    title: `Element ${element} added`,
    focus: { chain: 2, effects: false },
  };
  const captions: Caption[] = [[eventOf.get(add), add.status === 'ok' ? acknowledged : tellOperation(add)]];
  const losses = (lackingRead ? failed : carriers).filter(({ fate }) => fate === 'lost');
  const loss = losses.find(({ to }) => to === lackingRead?.node) ?? losses[0];
  if (loss !== undefined) captions.push([loss.end, tellLoss(trace, loss.end, name)]);
  const arrival = [...failed, ...carriers].find(({ to, end }) => path.reached.get(to) === end);
  if (arrival !== undefined) {
    const text = say`${arrival.to} receives ${name} from ${arrival.from}.`;
    captions.push([arrival.end, { text, title: `${arrival.to} gets it`, focus: { chain: 1, effects: false } }]);
  }
  const read = lackingRead ?? history.findLast(({ final, status }) => final && status === 'ok');
  if (read !== undefined) captions.push([eventOf.get(read), tellRead(read, path)]);
  return lackingRead ? captions : [...spreadCaptions(run, path), ...captions];
}

function spreadCaptions({ trace, tape }: Replayed, { reached, element, add }: ElementPath): readonly Caption[] {
  const nodes = nodesOf(tape.settings);
  const last = Math.max(...nodes.map((node) => reached.get(node) ?? Infinity));
  if (nodes.length === 1 || last === Infinity) return [];
  const text = say`Element ${element} has reached <settled>all ${nodes.length} nodes</settled>, ${lengthText(trace.at(last) - add.invokeAt)} after it was added.`;
  const focus = { chain: 1, effects: false };
  return [[last, { text, title: 'All have it', focus }]];
}

function tellRead(read: TestOperation, { element, lackingRead }: ElementPath): Telling {
  const text = say`At the end, ${read.client} reads ${count(itemsOf(read.result).length, 'element')} from ${read.node}`;
  const focus = { chain: 2, effects: false };
  if (read !== lackingRead) return { text: say`${text}.`, title: 'Final read', focus };
  return {
    text: say`${text}, but <fault>element ${element} is missing</fault>.`,
    title: 'Read lacks it',
    weight: 'harm',
    focus,
  };
}

function generalCaptions({ trace, history, eventOf, judgement }: Replayed): readonly Caption[] {
  const caption = (operation: TestOperation | undefined, lead: string, title?: string): readonly Caption[] => {
    if (operation === undefined) return [];
    const telling = tellOperation(operation);
    return [
      [eventOf.get(operation), { ...telling, text: joined([lead, telling.text]), title: title ?? telling.title }],
    ];
  };
  const loss = trace.next('lost', 0);
  const lost: readonly Caption[] =
    loss < trace.length ? [[loss, tellLoss(trace, loss, `"${captionAt(trace, trace.cause(loss))}"`)]] : [];
  const start = [...caption(history[0], 'The clients begin.', 'First operation'), ...lost];
  if (judgement.operations.length > 0) return start;
  const unanswered = history.find(({ status }) => status === 'unknown');
  return [
    ...caption(history.at(-1), 'This is the last operation.', 'Last operation'),
    ...caption(unanswered, ''),
    ...start,
  ];
}

function witnessCaptions({ history, answerOf, judgement }: Replayed): readonly Caption[] {
  const witnesses = witnessesOf(judgement, history).slice(-MAX_WITNESSES);
  return witnesses.map(({ operation, text: shown }, index): Caption => {
    const telling = tellOperation(operation, shown);
    if (judgement.verdict !== 'violated') return [answerOf(operation), telling];
    const isLast = index === witnesses.length - 1;
    const fault = isLast ? say`The check rejects this operation` : say`The verdict depends on this operation`;
    const text = say`${telling.text} <fault>${fault}</fault>.`;
    const title = isLast ? `${operation.f} rejected` : telling.title;
    return [answerOf(operation), { ...telling, text, title, ...(isLast && { weight: 'harm' }) }];
  });
}

/** Of the faults that last over a moment or that wipe the lacking node; without any, of all faults. */
function faultTimes(
  { tape, trace }: Replayed,
  moments: readonly TrueTime[],
  path: ElementPath | undefined,
  clues: readonly Clue[],
): readonly TrueTime[] {
  // If the clues are about something else, a partition would only distract.
  const showsCuts = clues.length === 0 || clues.some(([event]) => trace.kind(event) === 'lost');
  const lasting = tape.faults.filter((fault) => aimedAt(fault) === undefined && (showsCuts || !isCut(fault)));
  const relevant = lasting.filter(
    (fault) =>
      moments.some((at) => fault.at <= at && at <= (endOf(fault) ?? fault.at)) ||
      (fault.kind === 'crash' && fault.process === path?.lackingRead?.node && fault.at >= path.add.invokeAt),
  );
  const times = (relevant.length > 0 ? relevant : lasting).flatMap((fault) => [fault.at, endOf(fault) ?? fault.at]);
  return [...new Set(times)].filter((at) => at <= tape.duration);
}

/** The last message on each link. */
function arrowsOf(carriers: readonly Flight[]): readonly EventId[] {
  return [...new Map(carriers.map(({ from, to, send }) => [`${from} ${to}`, send])).values()].slice(0, MAX_ARROWS);
}

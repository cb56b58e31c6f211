/** When a reply overtakes its question, and which order holds a message back. */
import { timeText } from '../../../core/base/words.ts';
import {
  eventsOfKind,
  type FinishedRun,
  type ProcessId,
  type SettingChange,
  type Trace,
} from '../../../core/sim/define.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import { idOf, type Post, payloadAt, stepsIn } from '../algorithm/messages.ts';

/** A reply and its question on their way to a third member. */
interface Race {
  readonly reader: ProcessId;
  readonly text: string;
  readonly reply: number;
  /** Infinity if it never arrives. */
  readonly question: number;
}

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (hasWipe(run.scenario.faults)) return undefined;
  if (change.name === 'order') return run.scenario.flaws.length === 0 ? ofOrder(change, run, before) : undefined;
  if (change.name !== 'typing') return undefined;
  if (isSilent(run) && isSilent(before))
    return 'No member replies to a question in this run, so the time to reply changes nothing.';
  if (run.scenario.options.order === 'total') return undefined;
  const races = racesIn(run.trace);
  const earlier = racesIn(before.trace).filter(overtakes);
  const wasEarly = ({ reader, text }: Race) => earlier.some((one) => one.reader === reader && one.text === text);
  const race = races.find(overtakes) ?? races.find(wasEarly);
  if (race === undefined)
    return races.length > 0 && earlier.length === 0
      ? 'With either time, no reply reaches a member before its question, so no reply has to wait or is read early.'
      : undefined;
  const arrival = `The reply "${race.text}" reaches ${race.reader} at ${timeText(race.reply)}`;
  if (race.question === Infinity) return `${arrival}, but its question never does.`;
  const when = overtakes(race) ? `${wasEarly(race) ? 'still' : 'now'} before` : 'now after';
  return `${arrival}, ${when} its question, which arrives at ${timeText(race.question)}.`;
}

function ofOrder(change: SettingChange, { scenario, trace }: FinishedRun, before: FinishedRun): string | undefined {
  if (trace.steps('deliver').length === 0) return undefined;
  if (change.now === 'total')
    return `Every message now goes through ${scenario.processes[0]}, which numbers it, and members deliver only in the order of these numbers.`;
  if (trace.steps('hold').length > 0 || change.before === 'total') return undefined;
  const race = racesIn(trace).find(overtakes);
  if (change.now === 'fifo' && race)
    return `FIFO orders only the messages of one sender, and "${race.text}" and its question have different senders.`;
  const [held] = stepsIn('hold', before.trace);
  if (held && change.now !== 'causal')
    return change.now === 'fifo'
      ? undefined
      : `A member now delivers each message as it arrives, so ${held.process} no longer holds "${held.detail.text}" back.`;
  // Relays come or go with best-effort, and may be the real cause.
  if (change.before === 'best-effort') return undefined;
  if (change.now === 'fifo')
    return 'The messages of each sender arrive in order anyway, so FIFO order holds nothing back.';
  return change.now === 'causal'
    ? 'Each message arrives after all that its sender had delivered, so causal order holds nothing back.'
    : undefined;
}

function isSilent({ trace }: FinishedRun): boolean {
  return eventsOfKind(trace, 'timer').every((id) => trace.word(id) !== 'reply');
}

function overtakes({ reply, question }: Race): boolean {
  return reply < question;
}

function racesIn(trace: Trace): readonly Race[] {
  const firsts = new Map<string, { readonly reader: ProcessId; readonly post: Post; readonly at: number }>();
  for (const id of eventsOfKind(trace, 'receive')) {
    const post = payloadAt('Post', trace, id) ?? payloadAt('Relay', trace, id);
    const reader = trace.lanes[trace.to(id)] ?? '';
    if (post === undefined || firsts.has(`${reader} ${idOf(post)}`)) continue;
    firsts.set(`${reader} ${idOf(post)}`, { reader, post, at: trace.at(id) });
  }
  return [...firsts.values()].flatMap(({ reader, post: { replyTo, sender, text }, at }) =>
    replyTo === undefined || sender === reader || replyTo.startsWith(`${reader}.`)
      ? []
      : [{ reader, text, reply: at, question: firsts.get(`${reader} ${replyTo}`)?.at ?? Infinity }],
  );
}

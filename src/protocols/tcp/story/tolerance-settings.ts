/** Why a changed setting has its effect on this run. */
import { count, lengthText } from '../../../core/base/words.ts';
import {
  eventsOfKind,
  type FinishedRun,
  isOriginal,
  type SettingChange,
  type Trace,
} from '../../../core/sim/define.ts';
import { bytes, stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { name } = change;
  if (!isOriginal(run.scenario) || run.trace.streams) return undefined;
  if (name === 'network.loss') return ofLoss(run.trace, before.trace);
  if (name === 'network.duplicate') return ofCopies(run.trace, before.trace);
  if (name === 'buffer' || name === 'readEvery') return ofWindow(change, run, before);
  if (name === 'bandwidth' || name === 'queue') return ofBottleneck(change, run.trace);
  const reaches = (state: string) => stepsIn('state', run.trace).find(({ detail }) => detail.state === state);
  if (name === 'network.delay') {
    const [now, old] = [run, before].map(({ scenario }) => lengthText(2 * scenario.network.delay[1]));
    if (now === old || !reaches('ESTABLISHED') || run.scenario.network.tail) return undefined;
    return `Each end must wait for the other’s acks, and a round trip can now take ${now} instead of ${old}.`;
  }
  const waiter = name === 'msl' && reaches('TIME-WAIT');
  if (!waiter) return undefined;
  return `TIME-WAIT lasts two segment lifetimes, so ${waiter.process} now waits ${lengthText(2 * Number(change.now))} instead of ${lengthText(2 * Number(change.before))} for late segments.`;
}

function timeoutsIn(trace: Trace): number {
  return eventsOfKind(trace, 'timer').filter((id) => trace.word(id) === 'retransmit').length;
}

function fastRetransmitsIn(trace: Trace): number {
  return stepsIn('window', trace).filter(({ detail }) => detail.reason === 'fast-retransmit').length;
}

function discardsIn(trace: Trace, reason: string): number {
  return stepsIn('discard', trace).filter(({ detail }) => detail.reason === reason).length;
}

function ofLoss(trace: Trace, old: Trace): string | undefined {
  const [lost = [], oldLost = []] = [trace, old].map((one) =>
    eventsOfKind(one, 'lost').filter((id) => one.word(id) === 'loss'),
  );
  if (lost.length === 0) return undefined;
  const more = lost.length - oldLost.length;
  const loses = `The network loses ${count(lost.length, 'segment')}`;
  if (more * (timeoutsIn(trace) - timeoutsIn(old)) > 0)
    return `${loses}, so TCP must wait for its retransmission timeout ${count(timeoutsIn(trace), 'time')} instead of ${timeoutsIn(old)}.`;
  if (more > 0 && fastRetransmitsIn(trace) > fastRetransmitsIn(old))
    return `${loses}. Each time duplicate acks reveal a loss, the sender resends and slows down.`;
  const isResent = stepsIn('segment', trace).some(({ detail }) => detail.again || detail.probe);
  return !isResent && lost.every((id) => trace.word(trace.cause(id)) === 'ACK')
    ? 'The network loses only acks, and later acks confirm the same bytes, so nothing is sent again.'
    : undefined;
}

function ofCopies(trace: Trace, old: Trace): string | undefined {
  const copies = discardsIn(trace, 'duplicate');
  if (copies <= discardsIn(old, 'duplicate')) return undefined;
  return fastRetransmitsIn(trace) > fastRetransmitsIn(old)
    ? 'Copies cause duplicate acks, and three of those look like a loss, so the sender resends and slows down.'
    : `Sequence numbers show what has already arrived, so TCP discards ${count(copies, 'duplicate segment')}.`;
}

function ofWindow(
  { name, now, before: old }: SettingChange,
  run: FinishedRun,
  before: FinishedRun,
): string | undefined {
  if (Object.values(run.scenario.processOptions).some((one) => name in one)) return undefined;
  const [full, wasFull] = [run, before].map(({ trace }) =>
    stepsIn('segment', trace).find(({ detail }) => detail.flags === 'ACK' && detail.window === 0),
  );
  if (name === 'readEvery' && full)
    return Number(now) > 0
      ? `A full buffer makes the sender wait for the next read, and the application now reads every ${lengthText(Number(now))}.`
      : undefined;
  if (name === 'readEvery')
    return wasFull && Number(now) < Number(old)
      ? 'The application now reads before the buffer is full, so the window never closes.'
      : undefined;
  if (!full && wasFull && Number(now) > Number(old))
    return 'The larger buffer never fills, so the window never closes.';
  const hasMore = Number(run.scenario.options.bytes ?? options.bytes.fallback) > Number(now);
  const isLimit = hasMore && stepsIn('window', run.trace).some(({ detail }) => detail.cwnd > Number(now));
  if (!full && !isLimit) return undefined;
  return `The window is the free room in the buffer, so the sender can be at most ${bytes(Number(now))} ahead of the reading application.`;
}

function ofBottleneck({ name, now, before }: SettingChange, trace: Trace): string | undefined {
  const drops = discardsIn(trace, 'queue full');
  if (drops === 0)
    return name === 'bandwidth' && now === 0
      ? undefined
      : 'The queue of the narrowest link never overflows in this run, so that link does not slow the sender.';
  if (name === 'queue')
    return Number(now) > Number(before)
      ? 'A longer queue absorbs larger bursts, so the window can grow further before a segment is dropped.'
      : 'A shorter queue overflows at smaller bursts, so the sender must cut its window sooner.';
  return `The sender speeds up until a link of ${Number(now)} bytes/s cannot keep up. The full queue drops ${count(drops, 'segment')} in this run.`;
}

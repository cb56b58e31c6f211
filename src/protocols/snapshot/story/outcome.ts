/** Whether the snapshots of a run add up. */

import { say } from '#say';
import type { EndedRun, OutcomeTelling, Risk, World } from '../../toolkit.ts';
import { eventsOfKind, joined, stateIn, statesIn } from '../../toolkit.ts';
import { account, finishes, isInTransit, markerDelay, partOf } from '../algorithm/account.ts';
import { dollars, stepsIn } from '../algorithm/messages.ts';
import { allTheMoney, wrongTotal } from '../claims/claims.ts';
import { crossing, tellWrongChannel } from './cut.ts';
import { damageIn } from './damage.ts';
import { allTotals, sumText } from './totals.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { trace, verdicts } = run;
  const all = allTotals(world);
  const latest = all.at(-1);
  const { lost, doubled } = damageIn(trace);
  const forgetful = stepsIn('record', trace).find(({ process, detail }) => {
    const state = stateIn(account, world, process);
    return state && partOf(state, detail.snapshot) === undefined;
  });
  const damage = joined([
    lost > 0 && say`${dollars(lost)} was paid and lost on the way.`,
    doubled > 0 && say`${dollars(doubled)} was credited twice.`,
    forgetful && say`The disk of ${forgetful.process} is lost, and with it a part of the snapshot.`,
  ]);
  const wrong = all.find((one) => one.isFinished && one.inAccounts + one.inChannels !== one.money);
  if (wrong !== undefined) {
    const isUnpromised = verdicts.some(({ claim, holds }) => claim === allTheMoney.id && holds === null);
    const why = damage || (isUnpromised && 'The algorithm needs FIFO channels.');
    const text = joined([say`The snapshot has ${sumText(wrong)}.`, why]);
    const plain = joined([say`The snapshot has ${sumText(wrong)}.`, damage]);
    return {
      result: 'allowed',
      text,
      plain,
      assumes: [markerDelay, isInTransit, finishes],
      focus: crossing(trace, wrong),
    };
  }
  const isFinished = latest !== undefined && all.every((one) => one.isFinished);
  if (damage !== '')
    return {
      result: 'allowed',
      text: joined([isFinished && say`The snapshot adds up to ${dollars(latest.money)}.`, damage]),
    };
  if (latest === undefined) return { result: 'open', text: 'Nobody has started a snapshot.' };
  const channel = isFinished && tellWrongChannel(trace, statesIn(account, world), latest.snapshot);
  if (channel)
    return { result: 'allowed', text: say`The snapshot adds up only because its errors cancel out. ${channel}` };
  if (isFinished)
    return {
      result: 'fine',
      text: say`The snapshot has all ${dollars(latest.money)} of the bank, and no payment had to wait for it.`,
      focus: crossing(trace, latest),
      risk: riskIn(run),
    };
  const waiting = statesIn(account, world).find(({ recording }) => recording.length > 0);
  return {
    result: 'open',
    isKey: true,
    text: 'The snapshot is not finished.',
    focus: waiting && {
      missing: { type: 'Marker', from: waiting.recording[0]?.awaited, to: waiting.setup.id, words: 'no marker' },
    },
  };
}

/** The algorithm needs channels that deliver each message once and in order. */
function riskIn({ scenario: { network }, trace }: EndedRun): Risk | undefined {
  if (!eventsOfKind(trace, 'send').some((id) => trace.word(id) === 'Payment')) return undefined;
  const damage = wrongTotal.id;
  if (trace.streams) return undefined;
  if (!network.fifo)
    return { text: 'Without FIFO channels, a payment can overtake a marker and be counted twice.', damage };
  if (network.loss > 0)
    return { text: 'These channels can lose a payment, and the snapshot then lacks that money.', damage };
  return network.duplicate > 0
    ? { text: 'These channels can duplicate a payment, and the snapshot then counts it twice.', damage }
    : undefined;
}

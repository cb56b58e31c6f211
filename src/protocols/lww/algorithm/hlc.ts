/** The hybrid logical clock (HLC): the highest time of day heard of, and a counter for the events that share it. */
import { rulesOver } from '../../toolkit.ts';
import type { Seen } from './messages.ts';
import type { LwwInput } from './options.ts';

const SOURCE = 'Kulkarni et al. 2014, figure 5';

type Clock = Required<Seen> & Pick<LwwInput, 'rules'>;

/** The facts that the rules of all kinds of timestamp have. */
export const SHARED_FACTS = {
  clock: ['number', 'the time of day on this replica’s clock, in ticks (1 µs by default)'],
  replica: ['number', 'the replica that accepted the arriving write'],
  myReplica: ['number', 'the replica that accepted the stored write'],
} as const;

const rule = rulesOver(({ rules }: Clock) => rules, {
  ...SHARED_FACTS,
  myTime: ['number', 'the time l of this replica before the event', ({ seen }) => seen],
  myCount: ['number', 'the counter c of this replica before the event', ({ count }) => count],
  sentTime: ['number', 'the time l in the message'],
  sentCount: ['number', 'the counter c in the message'],
  newTime: ['number', 'the time l of this replica after the event'],
  time: ['number', 'the time l of the arriving write'],
  counter: ['number', 'the counter c of the arriving write'],
  storedTime: ['number', 'the time l of the stored write'],
  storedCounter: ['number', 'the counter c of the stored write'],
});

export const receiveTime = rule('hlc-time', {
  says: 'Its time becomes the highest of its old time, the message’s time and its time of day. Nothing is added.',
  source: SOURCE,
  facts: ['myTime', 'sentTime', 'clock'],
  gives: 'number',
  is: 'max(max(myTime, sentTime), clock)',
});

export const receiveCount = rule('hlc-count', {
  says: 'If its old pair or the message has that time, it adds 1 to their highest counter for it. Otherwise the counter is 0.',
  source: SOURCE,
  facts: ['newTime', 'myTime', 'myCount', 'sentTime', 'sentCount'],
  gives: 'number',
  is: 'max(if newTime = myTime then myCount + 1 else 0, if newTime = sentTime then sentCount + 1 else 0)',
});

export function afterReceive(
  state: Clock,
  { seen: sentTime, count: sentCount = 0 }: Seen,
  clock: number,
): Required<Seen> {
  const newTime = receiveTime(state, { sentTime, clock });
  return { seen: newTime, count: receiveCount(state, { newTime, sentTime, sentCount }) };
}

export const sendTime = rule('hlc-send-time', {
  says: 'Its time becomes its time of day, if that is higher.',
  source: SOURCE,
  facts: ['myTime', 'clock'],
  gives: 'number',
  is: 'max(myTime, clock)',
});

export const sendCount = rule('hlc-send-count', {
  says: 'If the time has stayed the same, it adds 1 to its counter. Otherwise the counter is 0.',
  source: SOURCE,
  facts: ['newTime', 'myTime', 'myCount'],
  gives: 'number',
  is: 'if newTime = myTime then myCount + 1 else 0',
});

export function beforeSend(state: Clock, clock: number): Required<Seen> {
  const newTime = sendTime(state, { clock });
  return { seen: newTime, count: sendCount(state, { newTime }) };
}

export const laterPairWins = rule('hlc-wins', {
  says: 'The write with the higher time wins. The higher counter breaks a tie, and then the higher replica.',
  source: 'Kulkarni et al. 2014, §3.3; the replica is added',
  facts: ['time', 'storedTime', 'counter', 'storedCounter', 'replica', 'myReplica'],
  is: 'time > storedTime or time = storedTime and (counter > storedCounter or counter = storedCounter and replica > myReplica)',
});

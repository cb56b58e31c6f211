/** What the application does to a connection, and how one ends. */

import { type ClockReading, cancelTimer, startTimer, type WithReading } from '../../toolkit.ts';
import { collapse } from './congestion.ts';
import { rule } from './facts.ts';
import { step } from './messages.ts';
import { readRest } from './receiving.ts';
import { transmit } from './sending.ts';
import { begin, inTurn, isFinReceived, isSynAcknowledged, type Next, numberOf, type TcpContext } from './state.ts';
import { backOff } from './timing.ts';

/** A new connection: SYN goes out. */
export function open(context: TcpContext, { reading }: { readonly reading: ClockReading }): Next {
  return inTurn(begin(context), announceConnection, (now) => transmit(now, reading));
}

/** Whether the opener makes a further connection. */
export function opensAgain({ opens, connection, settings }: TcpContext): boolean {
  return opens && connection < settings.connections;
}

export function announceConnection(context: TcpContext): Next {
  return [context, [step('open', { connection: numberOf(context), iss: context.send.iss })]];
}

/** Once all is sent, and read where the other end has closed, the application will close. */
export function askToClose(context: TcpContext): Next {
  const { closes, closesFirst, send, total, receive, settings } = context;
  const may = isFinReceived(context) ? receive.unread === '' : closesFirst;
  if (closes || send.finished || !may || send.max <= total) return [context, []];
  return [{ ...context, closes: true }, [startTimer('close', settings.linger)]];
}

/** The application closes: FIN goes out after the last byte. */
export function close(context: TcpContext, { reading }: WithReading): Next {
  const send = { ...context.send, finished: true, closedLast: isFinReceived(context) };
  return transmit({ ...context, send }, reading);
}

/** Nothing came back in time. */
export function timeOut(context: TcpContext, { reading }: WithReading): Next {
  const rewind = (now: TcpContext): Next => [
    { ...now, timing: backOff(now), send: { ...now.send, next: now.send.una } },
    [],
  ];
  return inTurn(context, collapse, rewind, (now) => transmit(now, reading));
}

export function isLastTry({ timing, settings }: TcpContext): boolean {
  return timing.tries + 1 >= settings.maxTries;
}

/** Only probes that are answered may go on without limit (RFC 9293 §3.8.3 and §3.8.6.1, RFC 1122 §4.2.2.17). */
export function isLastProbe({ timing, settings }: TcpContext): boolean {
  return timing.unanswered >= settings.maxTries;
}

/** Whether it was listening, and the other end has not confirmed the connection yet. */
export function isListener(context: TcpContext): boolean {
  return !context.opens && !isSynAcknowledged(context);
}

/** The connection ends before its time: segments in flight may arrive later, so a new connection has to wait. */
export function abort(reason: 'no answer' | 'reset' | 'refused'): (context: TcpContext) => Next {
  return (context) => {
    const ended = { ...context, quiet: !isListener(context) };
    const told = step('abort', { reason, connection: numberOf(context) });
    return inTurn(ended, (now) => [now, [told]], finish);
  };
}

export const timeWait = rule('time-wait', {
  says: 'The end that closed first stays in TIME-WAIT for two segment lifetimes.',
  source: 'RFC 9293 §3.6.1',
  facts: ['msl'],
  gives: 'time',
  is: '2 * msl',
});

export const quietTime = rule('quiet-time', {
  says: 'The end stays quiet until the segments of its old connection have died out.',
  source: 'RFC 9293; the length is Lightcone’s',
  facts: ['msl'],
  gives: 'time',
  is: '2 * msl',
});

/** The application reads what is left, and no timer runs any more. */
export function finish(context: TcpContext): Next {
  const [ended, effects] = readRest({ ...context, reads: false, closes: false });
  return [ended, [...effects, ...['retransmit', 'persist', 'read', 'close'].map((timer) => cancelTimer(timer))]];
}

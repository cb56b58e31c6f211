/** The steps between an edit and its result. `message` is like “vote?” from S1 to S2, and `words` like vote?. */
import { list } from '../language.ts';

export const neverArrives = (message: string) => `${message} does not arrive either way.`;
export const arrivesAfterEnd = (message: string) => `${message} has not arrived when the run ends.`;
export const arrivesLate = (message: string, time: string, before: string) =>
  `${message} arrives at ${time} instead of ${before}.`;
export const arrivesAgain = (time: string, message: string) => `At ${time}, ${message} arrives again.`;
export const copyAnswered = (process: string, words: string) => `For the copy, ${process} sends “${words}”.`;
export const waitsUntil = (time: string, message: string, process: string, until: string) =>
  `${message} lies unread from ${time} until ${process} runs again at ${until}.`;
export const staysUnread = (time: string, message: string, process: string) =>
  `From ${time} on, ${message} lies unread, because ${process} is paused.`;
export const staysSilent = (time: string, process: string, isDown: boolean, words: string, names: readonly string[]) =>
  `At ${time}, ${process} is ${isDown ? 'down' : 'paused'} and does not send “${words}” to ${list(names)}.`;
export const doesNotRepeat = (
  time: string,
  process: string,
  isDown: boolean,
  words: string,
  names: readonly string[],
) => `At ${time}, ${process} is ${isDown ? 'down' : 'paused'} and does not resend “${words}” to ${list(names)}.`;
export const isForced = (process: string, timer: string) => `The timer “${timer}” of ${process} is made to fire.`;
export const sendsInstead = (time: string, from: string, to: string, words: string, before: string) =>
  `At ${time}, ${from} sends ${to} “${words}” instead of “${before}”.`;
export const resentArrives = (time: string, words: string, process: string) =>
  `“${words}” is sent again, and reaches ${process} at ${time}.`;
export const nextArrives = (time: string, words: string, process: string) =>
  `A later message, “${words}”, reaches ${process} at ${time}.`;
export const timerTakes = (process: string, timer: string, length: string, before: string) =>
  `The timer “${timer}” of ${process} fires after ${length} instead of ${before}.`;
export const firesNow = (time: string, process: string, timer: string, length: string) =>
  `The timer “${timer}” of ${process} now fires after ${length}, at ${time}.`;
export const firedBefore = (time: string, process: string, timer: string, length: string) =>
  `The timer “${timer}” of ${process} no longer fires after ${length}, at ${time}.`;

export const isRetransmitted = (message: string, time: string) =>
  `${message} is lost and sent again. It arrives at ${time}.`;

export const fact = (name: string, value: string) => `“${name}: ${value}”`;
export const restarts = (time: string, process: string, facts: readonly string[], hasMore: boolean) =>
  `At ${time}, ${process} restarts, and no longer has ${list(facts)}${hasMore ? ', among other things' : ''}.`;
export const dropsMany = (count: number) => `The fault drops ${count} messages in all.`;
export const delaysMany = (count: number) => `The fault delays ${count} messages in all.`;
export const duplicatesMany = (count: number) => `The fault duplicates ${count} messages in all.`;
export const crashesBeforeSend = (time: string, process: string, words: string, receivers: readonly string[]) =>
  `At ${time}, ${process} crashes before “${words}” leaves for ${list(receivers)}.`;
export const alsoUnsent = (words: string, receivers: readonly string[]) =>
  `“${words}” to ${list(receivers)} is lost too.`;

export const restartsEmpty = (time: string, process: string) => `At ${time}, ${process} restarts with an empty disk.`;

export const timersTake = (process: string, percent: string) =>
  `The timers of ${process} now take ${percent} % of their set time.`;
export const isHandledLate = (message: string, time: string, before: string) =>
  `The message ${message} is handled at ${time}, instead of ${before}.`;

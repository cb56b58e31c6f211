/** What the links say about a run (docs/dev/translating.md). Titles, claims, options and flaws are in the definition. */
import { say, type Words } from '#say';
import { listOf } from '../toolkit.ts';

export const got = 'got';
export const alsoGot = 'also got';
export const forges = 'forges';
export const asSender = (sender: string) => `as ${sender}`;
export const isIgnored = 'is ignored';
export const sent = 'sent';
export const strayItem = 'stray item';
export const fake = 'fake';
export const lost = 'lost';
export const refusesFakes = (sender: string) => `refuses the fakes: they lack the key of ${sender}`;
export const takesFakes = (sender: string) => `takes the fakes for items of ${sender}`;
export const holdsLaterBack = (awaited: number) => `holds later items back until item ${awaited} arrives`;
export const waitsFor = (awaited: number) => `waits for item ${awaited}`;
export const gotOutOfOrder = (items: readonly string[]) => `got ${listOf(items)} out of order`;

export const forgedItem = 'forged item';
export const item = (number: number) => `item ${number}`;
export const accepts = (who: string, number: number, from: string) => `${who} accepts item ${number} from ${from}`;
export const ignores = (who: string, number: number, from: string) => `${who} ignores item ${number} from ${from}`;

export const accepted = 'accepted';
export const lastItem = 'last item';
export const sentCount = 'sent';

export const acceptsForged = (process: string, from: string) =>
  say`A forged item arrives in the name of ${from}. ${process} cannot tell it from a real one, and accepts it.`;
export const acceptsFirst = (process: string, number: number, from: string) =>
  say`${process} accepts item ${number} from ${from}.`;
export const arrivesTwice = (number: number, process: string) =>
  say`A second copy of item ${number} arrives. Nothing filters out copies, so ${process} accepts it twice.`;
export const arrivesLate = (number: number, previous: number, process: string) =>
  say`Item ${number} arrives after item ${previous}, and ${process} accepts it.`;
export const leavesHole = (process: string, number: number, previous: number) =>
  say`${process} gets item ${number} after item ${previous}: there is a hole.`;
export const fillsHole = (number: number, process: string, last: number) =>
  say`Item ${number} now fills the gap, so ${process} gets items ${number}–${last} in order.`;
export const refusesForged = (forger: string, sender: string, receiver: string) =>
  say`${forger} sends in the name of ${sender} without its key. ${receiver} refuses the message.`;
export const lostForNow = (number: number) => say`Item ${number} is lost on the way. Later items must wait for it.`;
export const lostForGood = (number: number) => say`Item ${number} is lost. Nobody sends it again.`;

export const notReliable = 'these links are fair-loss, not reliable.';
export const notAuthenticated = 'these links are not authenticated.';
export const receivedTwice = (number: number) => `Item ${number} is received twice.`;
export const receivedLate = (number: number, last: number) => `Item ${number} is received after item ${last}.`;
export const forgeryAccepted = (process: string, forger: string, sender: string) =>
  `${process} accepts a message that ${forger} has sent in the name of ${sender}.`;
export const stillRepeats = (sender: string, number: number) => `${sender} still repeats item ${number}.`;
export const neverReceived = (number: number) => `Item ${number} is never received.`;

export const fakeAccepted = 'A fake is accepted';
export const fakeRefused = 'A fake is refused';
export const outOfOrder = 'Out of order';
export const gap = 'A gap';
export const gapFilled = 'The gap is filled';
export const duplicate = 'A duplicate';
export const itemLost = 'An item is lost';
export const itemArrives = (number: number) => `Item ${number} arrives`;
export const wasLost = (number: number) => say`item ${number} was lost`;
export const comesTwice = (number: number) => say`item ${number} arrives twice`;
export const losesAndDuplicates = (loss: Words, copy: Words) =>
  say`A fair-loss link may lose or duplicate any message: ${loss}, and ${copy}.`;
export const wasDeceived = (process: string) =>
  say`${process} has accepted forged items. These links do not prevent that.`;
export const fairLossEnd = (all: number, lost: number, doubled: number, late: number) =>
  say`Of ${all} items, the link lost ${lost}, duplicated ${doubled} and reordered ${late}. Fair-loss links allow that.`;
export const gotNothing = (process: string) => say`${process} has received no item so far.`;
export const inOrderEnd = (process: string, count: number, all: number) =>
  say`So far ${process} has ${count} of ${all} items: each once, in order, and none forged.`;

export const itemRuler = 'item';
export const resumes = (process: string, number: number) =>
  say`${process} has restarted, and the stream goes on with item ${number}.`;

export const outageEnd = (all: number, lost: number, doubled: number, late: number) =>
  say`Items sent: ${all}. Lost: ${lost}, duplicated: ${doubled}, reordered: ${late}. These links send nothing again.`;
export const forgottenEnd = (sender: string, count: number) =>
  say`${sender} crashed with ${count} undelivered ${count === 1 ? 'item' : 'items'}. Even a reliable link loses what its sender forgets.`;
export const gotNothingSince = (process: string, time: string) => say`${process} has received no item since ${time}.`;
export const hasItems = (process: string, count: number, all: number) =>
  say`${process} has ${count} of the ${all} items sent so far.`;
export const longestWait = 'The longest wait for an item';
export const awaitsItem = (process: string, number: number) => say`${process} waits for item ${number}.`;
export const awaitsNext = (process: string) => say`${process} waits for the next item.`;
export const lostCount = 'The number of lost items';
export const wrongCount = 'The number of duplicated or reordered items';
export const forgedCount = 'The number of accepted fakes';
export const receivedCount = 'The number of received items';
export const countsAnew = (sender: string, receiver: string, number: number) =>
  say`${sender} lost its disk and began to count from 1 again. ${receiver} accepts the new item ${number}.`;
export const resent = 'resent';
export const held = 'held';
export const restarted = 'restarted';
export const staysBlocked = (process: string) =>
  say`To keep the order, ${process} holds all later items back: the stream is stuck.`;
export const wasResent = (number: number) =>
  say`The reliable link had no acknowledgement for item ${number}, and sent it again.`;

export const cutTheLink = 'Cut the link for 0.2 s';
export const forgeItems = 'Forge items 0.2 s';
export const kindOfLink = 'Link';
export const fairLossLink = 'Fair-loss';
export const reliableLink = 'Reliable';
export const authenticatedLink = 'Authenticated';

export const isNoPart = (outsider: string, receiver: string) =>
  say`${outsider} has no part in the stream: ${receiver} ignores its items anyway.`;
export const mayLose = 'A fair-loss link sends nothing again, so one lost message leaves a gap.';
export const mayBeForged = (receiver: string, outsider: string) =>
  say`These links are not authenticated, so ${receiver} accepts any item that ${outsider} forges.`;

// Why a setting has its effect.

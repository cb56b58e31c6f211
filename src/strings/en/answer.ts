/** The answer to a press: its rows, and the names of edits. */
import { list } from '../language.ts';

export const quoted = (words: string) => `“${words}”`;
export const holds = 'holds';
export const brokenAt = (time: string) => `broken at ${time}`;
export const notJudged = 'not judged';
export const goal = 'The goal';
export const reached = 'reached';
export const notReached = 'not reached';
export const allActAlike = 'Every process does the same either way.';
export const hidesFlaw = 'This only hides the flaw.';
export const sameClaimBreaks = 'The same claim breaks either way.';
export const someClaimBreaks = 'Some claim breaks either way.';
export const together = (count: number) => `${count} faults together`;
export const wholeAnswer = 'What happened';
export const more = 'More';
export const firesEarly = (timer: string, process: string) => `“${timer}” of ${process} fires early`;
export const isDuplicated = (message: string) => `${message} is duplicated`;
export const isDropped = (message: string) => `${message} is dropped`;
export const wasBefore = (value: string) => `Before: ${value}.`;
export const isNow = (value: string) => `Now: ${value}.`;
export const isLate = (message: string, length: string) => `${message} is delayed by ${length}`;
export const sendNow = 'Send it now';
export const sendAt = (time: string) => `Send it at ${time}`;
export const moreUnsent = (count: number) => `${count} more ${count === 1 ? 'was' : 'were'} not sent.`;
export const claimIsBroken = (claim: string) => `This claim is broken: “${claim}”.`;
export const leavesOutRule = (rule: string) => `This run leaves out a rule: “${rule}”`;
export const betweenChanges = '; ';
export const theChange = 'The change';
export const changesTogether = (count: number) => `${count} changes together`;
export const isSetTo = (setting: string, value: string) => `“${setting}” is now ${value}`;
export const isSetAt = (setting: string, process: string, value: string) =>
  `“${setting}” of ${process} is now ${value}`;
export const isReset = (setting: string) => `“${setting}” is back at its default`;
export const isOn = 'on';
export const isOff = 'off';
export const otherSeed = 'Another seed';
export const otherStart = 'Another start';
export const flawIsAdded = (flaw: string) => `The flaw “${flaw}” is added`;
export const flawIsRemoved = (flaw: string) => `The flaw “${flaw}” is removed`;
export const ruleIsChanged = (rule: string) => `The rule “${rule}” is changed`;
export const ruleIsRestored = (rule: string) => `The rule “${rule}” is restored`;
export const isDeleted = (name: string) => `Deleted (${name})`;
export const nowBegins = (name: string, time: string) => `${name}, now at ${time}`;
export const nowEnds = (name: string, time: string) => `${name}, now until ${time}`;
export const nowLasts = (name: string) => `${name}, now without an end`;
export const happensAt = (name: string, time: string) => `${name} at ${time}`;
export const requests = (client: string, operation: string) => `${client} requests “${operation}”`;
export const repeats = (client: string, operation: string, interval: string) =>
  `${client} requests “${operation}” every ${interval}`;
export const wasLucky = 'This run was lucky.';
export const wasNotDone = (name: string) => `“${name}” is never done.`;
export const wasNotSent = (client: string, operation: string) => `${client} never sends “${operation}”.`;
export const findUnlucky = 'Find an unlucky run';
export const lacksRule = (rule: string) => `It leaves out a rule: “${rule}”`;
export const areSplitOff = (names: readonly string[], count: number) =>
  `${list(names)} ${count === 1 ? 'is' : 'are'} split off`;
export const hasFlaws = (flaws: readonly string[]) => `It has the flaws ${list(flaws)}.`;

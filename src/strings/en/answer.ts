/** The result of an edit: its rows, and the names of faults. */

import { list } from '../language.ts';
import { say } from '../say.ts';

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
export const firesEarly = (timer: string, process: string) => `“${timer}” of ${process} fires early`;
export const isDuplicated = (message: string) => `${message} is duplicated`;
export const isDropped = (message: string) => `${message} is dropped`;
export const wasBefore = (value: string) => `Before: ${value}.`;
export const isNow = (value: string) => `Now: ${value}.`;
export const isLate = (message: string, length: string) => `${message} is delayed by ${length}`;
export const sendNow = 'Send it now';
export const sendAt = (time: string) => `Send it at ${time}`;
export const moreUnsent = (count: number) => `${count} more ${count === 1 ? 'was' : 'were'} not sent.`;
export const leavesOutRule = (rule: string) => `This run leaves out a rule: “${rule}”`;
export const missingRuleIsCause = 'The cause is the rule that is left out.';
export const betweenChanges = '; ';
export const beforeVerdict = ' – ';
export const wasLucky = 'This run was lucky.';
export const wasNotDone = (name: string) => say`The action “${name}” never happens.`;
export const wasNotSent = (client: string, operation: string) => say`${client} never sends “${operation}”.`;
export const findUnlucky = 'Find an unlucky run';
export const lacksRule = (rule: string) => say`It leaves out a rule: “${rule}”`;
export const areSplitOff = (names: readonly string[], count: number) =>
  `${list(names)} ${count === 1 ? 'is' : 'are'} split off`;
export const hasFlaws = (flaws: readonly string[]) => say`It has the flaws ${list(flaws)}.`;
export const hidesThisFlaw = (flaw: string) => `This only hides the flaw “${flaw}”.`;
export const isStillLucky = 'As before the edit, the run is only lucky.';
export const beforeThisEdit = (value: string) => `Before this edit: ${value}.`;
export const withoutTheFault = (value: string) => `Without this fault: ${value}.`;
export const comparedLines = 'Changed lines (- before, + now):';
export const moreLines = (count: number) => `and ${count} more`;
export const showWhy = 'Show why';

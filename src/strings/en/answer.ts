/** The answer to a press: its rows, its lines, and the names of faults. */

export const claim = (words: string) => `“${words}”`;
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
export const waits = (message: string) => `${message} waits.`;
export const isLost = (message: string) => `${message} is lost.`;
export const together = (count: number) => `${count} faults together`;
export const andMore = (name: string, count: number) => `${name}, and ${count} more like it`;
export const wholeAnswer = 'What happened';
export const faults = 'Faults, each with what it hit first';
export const more = 'More';
export const dated = (name: string, seconds: string) => `${name} (${seconds} s)`;
export const firesEarly = (timer: string, process: string) => `“${timer}” of ${process} fires early`;
export const isDuplicated = (message: string) => `${message} is duplicated`;
export const isDropped = (message: string) => `${message} is dropped`;
export const wasBefore = (value: string) => `Before: ${value}.`;
export const isNow = (value: string) => `Now: ${value}.`;
export const isLate = (message: string, length: string) => `${message} is delayed by ${length}`;

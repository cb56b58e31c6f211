/** What a fault or another edit changes. */

export const nothingChanges = 'It changes nothing else in this run.';
export const noDamage = 'The system copes.';
export const noClaimBreaks = 'No claim breaks.';
export const breaksClaim = (finding: string) => `It breaks a claim. ${finding}`;
export const savesClaim = (finding: string) => `Only without it does this happen: ${finding}`;
export const anotherBreaks = 'Another claim breaks either way.';
export const withoutIt = (text: string) => `Without it: ${text}`;
export const instead = (name: string, now: string, before: string) => `${name} is ${now} instead of ${before}.`;
export const breaksAnyway = 'The same claims break without it.';
export const sameHarm = 'The run has the same outcome without it.';
export const harmAnyway = 'The run goes wrong without it too.';
export const shortAnyway = 'Work stays undone without it too.';
export const finalValue = (field: string, process: string) => `At the end, ${field} of ${process}`;
export const answerTo = (request: string, client: string, time: string) =>
  `The answer to “${request}” (${client}, ${time})`;
export const ofGroup = (count: number, text: string) => `The ${count} faults of this kind, taken as one: ${text}`;
export const ofCovering = (count: number, text: string) =>
  `${count} faults cover for each other, so taking back only one does not help. Taken as one: ${text}`;
export const notComputed = 'Its effect was not computed, because the run is too long or its code too slow.';

export const atTheEnd = 'The run ends at that instant.';
export const messagesLost = (count: number) => `${count} ${count === 1 ? 'message is' : 'messages are'} lost.`;
export const wouldNotArrive = 'The messages that it destroys would not have arrived anyway.';
export const doesNotArrive = 'The message does not arrive either way.';
export const timersIgnoreJumps = 'Timers use the monotonic clock, which does not jump.';
export const noTimerFires = (process: string) => `No timer of ${process} fires at another time.`;
export const noTraffic = 'It stops no message.';
export const wouldBeIdle = (process: string) => `${process} would have done nothing in that time.`;
export const timesInRole = (role: string) => `The number of times that a process becomes ${role}`;

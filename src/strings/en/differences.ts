/** A number or an answer that differs between two runs. */
export const anotherWait = (now: string, before: string) => `Another is ${now} instead of ${before}.`;
export const answerTo = (request: string, client: string, time: string) =>
  `The answer to “${request}” (${client}, ${time})`;
export const countedFrom = (wait: string, time: string) => `${wait} (from ${time})`;
export const finalValue = (field: string, process: string) => `At the end, ${field} of ${process}`;
export const instead = (name: string, now: string, before: string) => `${name} is ${now} instead of ${before}.`;
export const insteadHere = (name: string, now: string, before: string) =>
  `${name} is ${now} instead of ${before} in this run.`;
export const slowerBy = (time: string) => `${time} slower`;
export const timesInRole = (role: string) => `The number of times that a process becomes ${role}`;
export const inLongerRun = (name: string) => `${name}, in a longer run`;

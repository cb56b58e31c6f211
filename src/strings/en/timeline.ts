/** The timeline. */

export const computing = 'computing…';
export const noReply = (asked: string) => `${asked} …no reply`;
export const failed = (asked: string) => `${asked} failed`;
export const ok = (asked: string) => `${asked} ok`;
export const playhead = 'Playhead';

export const paused = 'paused';
export const spaceTimeDiagram = 'space-time diagram';
export const timeSpan = (trace: string, trace2: string) => `${trace} to ${trace2}`;
export const timeline = 'Timeline';
export const yourMove = 'What happens next is your choice.';
export const shownWithTheAnswer = 'What happens now is shown with the answer.';
export const playheadOutside = (at: string, after: boolean) =>
  `Playhead at ${at}, ${after ? 'after' : 'before'} the visible part`;
export const summary = (processes: number, clients: number, span: string, events: number, faults: number | undefined) =>
  `Space-time diagram of ${processes === 1 ? 'one process' : `${processes} processes`}${
    clients === 0 ? '' : ` and ${clients === 1 ? 'one client' : `${clients} clients`}`
  }, ${span}: ${events === 1 ? 'one event' : `${events} events`}${
    faults === undefined ? '' : `, ${faults === 1 ? 'one fault' : `${faults} faults`}`
  }`;
export const fault = 'Fault';

/** The texts that all questions on logical clocks share, those on a teacher's diagram too. */

export const lamportSituation = 'S1, S2 and S3 keep Lamport clocks, which start at 0.';
export const vectorSituation =
  'S1, S2 and S3 keep vector clocks, with their entries in this order. All start at [0 0 0].';
export const conventions = 'Each local event, send and receive is one event, and the increment is 1.';
export const openNote =
  'Each local event, send and receive is one event, and the increment is 1. A message has one receiver. It may be overtaken or lost, but not duplicated.';
export const safeNote =
  'Each local event, send and receive is one event. Messages may be overtaken. Unless the change says otherwise, the increment is 1 and a clock survives a crash.';
export const sentence = (words: string) => `${words}.`;
export const local = (who: string) => `${who} has a local event`;
export const send = (who: string, to: string) => `${who} sends to ${to}`;
export const sends = (who: string, message: string, to: string) => `${who} sends ${message} to ${to}.`;
export const receive = (who: string, message: string) => `${who} receives ${message}`;
export const counts = (who: string, before: string, after: string) => `${who} goes from ${before} to ${after}.`;
export const merges = (who: string, before: string, received: string, after: string) =>
  `${who} has ${before} and the message carries ${received}, so the event gets ${after}.`;
export const timestamp = 'timestamp';
export const event = (step: number) => `Event ${step}`;
export const concurrentWith = (step: number) => `Concurrent with ${step}`;
export const paperTitle = 'Fill in the timestamps';
export const paperAsks = (step: number) =>
  `Which timestamp does each receive event get? Which events are concurrent with event ${step}? List their step numbers.`;
export const receiveIsNoSend = 'Sending and receiving are separate events';
export const transitivity = 'Happened-before is transitive';
export const safeTitle = 'Is this change safe?';
export const pastAndFuture = (event: number, before: string, after: string) =>
  `Paths along processes and messages lead to event ${event} from ${before}, and from it to ${after}. All other events are concurrent with it.`;
export const messagesSuffice = (messages: string) => `These messages are enough: ${messages}.`;
export const numberRule = 'Every event adds 1. A receiver first takes the larger of its own number and the message’s.';
export const vectorRule =
  'Every event adds 1 to its process’s counter. A receiver first takes the larger of each counter.';
export const concurrentRule =
  'Two events are concurrent if no chain of local steps and messages leads from either to the other.';
export const receiveTitle = 'Receiving a message';
export const timestampsTitle = 'All timestamps of a run';
export const concurrentTitle = 'Concurrent events';
export const asksReceive = 'Which timestamp does the receive event get?';
export const whyReceive =
  'The event comes after the last one of its process and after the send, so its timestamp must exceed both.';
export const lastStamp = 'last timestamp';
export const receivedStamp = 'timestamp';
export const fromZero = 'Counters begin at 0.';
export const hasRunBefore = 'The clocks have counted earlier events too.';

/** The exam questions of Lamport clocks and vector clocks. */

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
export const timestamps = 'timestamps';
export const latestEvent = 'latest event';
export const event = (step: number) => `Event ${step}`;
export const concurrentWith = (step: number) => `Concurrent with ${step}`;
export const paperTitle = 'Fill in the timestamps';
export const paperAsks = (step: number) =>
  `Which timestamp does each receive event get? Which events are concurrent with event ${step}? List their step numbers.`;
export const sequencesTitle = 'Can these timestamps occur?';
export const sequencesAsks =
  'For each table: is there a run with exactly these events, in which the two named events are concurrent? S1:4 is the event of S1 with timestamp 4.';
export const receiveIsNoSend = 'Sending and receiving are separate events';
export const onlyReceives = (who: string, value: number, sent: number) =>
  `${who} jumps to ${value}, so some send event has ${sent}. But every event with ${sent} is itself a jump, and so a receive event.`;
export const oneReceiver = 'A message has one receiver';
export const oneSendForTwo = (who: string, other: string, value: number, sent: number) =>
  `${who} and ${other} both jump to ${value}, so each receives a message that carries ${sent}. But only one event has that timestamp.`;
export const vectorsTitle = 'Can these vectors occur?';
export const vectorsAsks =
  'For each table: is there a run in which the three processes have these vectors at the same moment?';
export const noCycle = 'Happened-before has no cycle';
export const knowEachOther = (who: string, count: number, other: string, value: number) =>
  `${who} knows of event ${count} of ${other}, and ${other} knows of event ${value} of ${who}. These are their latest events, so each happened before the other.`;
export const transitivity = 'Happened-before is transitive';
export const lacksPast = (holder: string, who: string, earlier: string) =>
  `${holder}’s entry for ${who} says that ${who}’s event ${earlier} happened before. So no entry of ${holder} can be smaller than in ${earlier}.`;
export const onlySends = (who: string, entries: string, other: string) =>
  `The others’ entries for ${who} (${entries}) must be send events of ${who}. That leaves no receive event in which ${who} could learn of ${other}.`;
export const nextTitle = 'Which vector can come next?';
export const nextAsks =
  'The run goes on, and S1 and S2 may have any further events first. Which of these vectors can the next event of S3 get?';
export const namesNoSend = (who: string, count: number, step: number) =>
  `${who} counts ${count} in step ${step}, which is not a send. So no message ever carries exactly ${count} for ${who}.`;
export const safeTitle = 'Is this change safe?';
export const addsToMessage = 'A process with clock C that receives timestamp T sets its clock to max(C, T + 1).';
export const addsToMessageWhy =
  'If the receiver is ahead of the message, the receive event gets the same timestamp as the event before it.';
export const staysBehind = 'A receiver that is at least 4 behind the message does not get past the send event.';
export const averages =
  'A receiver that is behind the message moves its clock halfway to the message’s timestamp, rounded up. Every receiver then adds 2 instead of 1.';
export const roundsMessage = (count: number) =>
  `To save two bits, a message carries its timestamp rounded down to a multiple of 4, called T. A receiver with clock C takes max(C + 1, T + ${count}).`;
export const roundsMessageBreaks =
  'The send event can have T + 3, and the receive event can then get the same timestamp.';
export const roundsMessageHolds =
  'The send event has at most T + 3. So timestamps still rise along each message and each process, and thus along every causal chain.';
export const roundsDisk = (count: number) =>
  `The increment is 2 for all events. To save writes, the disk always holds the clock rounded down to a multiple of 4. After a crash, the clock restarts at that value plus ${count}.`;
export const roundsDiskBreaks =
  'One restart does no harm, but makes the clock odd. It can then be 3 ahead of the disk, and the event after a second restart repeats a timestamp.';
export const roundsDiskHolds =
  'All clocks stay even, also after a restart. So a clock is at most 2 ahead of the disk, and a restart never sets it back.';
export const sendsOwnEntry =
  'To keep messages short, they carry only the sender’s own entry. The receiver takes the other entries as 0.';
export const sendsOwnEntryWhy = 'A causal chain through a third process leaves no trace in the vector.';
export const storesOwnEntry =
  'A process writes only its own entry to disk. After a crash, the others restart at 0, and later messages raise them again.';
export const storesOwnEntryWhy =
  'An event after the restart still follows the messages that were received before it, but its vector no longer shows that.';
export const addsVectors =
  'A receiver adds the two vectors entry by entry, instead of taking the maximum. Then it increments its own entry.';
export const addsVectorsWhy =
  'The receiver counts an event twice, and so seems to know of an event that has not happened yet.';
export const skipsOldNews =
  'If no entry of a message exceeds the receiver’s, the receive event leaves the vector as it is.';
export const skipsOldNewsWhy =
  'An overtaken message brings no news, so two events of its receiver get the same vector.';
export const comparesSums =
  'If a message’s vector has a smaller sum than the receiver’s, the receiver skips the merge and only increments its own entry.';
export const comparesSumsWhy =
  'A vector with a smaller sum can still have a larger entry, which the receiver then misses.';
export const onlyMerges =
  'If the vectors of the message and the receiver are concurrent, their maximum already exceeds both. In that case the receiver skips the increment.';
export const onlyMergesWhy =
  'Two messages cross, and both receivers get the same vector. The next event of one then seems to follow the receive event of the other.';
export const exceedsAll = 'After the merge, a receiver sets its own entry to the largest entry of its vector plus 1.';
export const gapsAreHarmless =
  'A process still raises its own entry at each event, and the others only copy it. So events are renumbered in the same order, and no comparison changes.';
export const oneMessage = (now: string, first: string, second: string) =>
  `S3 has ${now}, so one message must bring both new entries. With its own entry as asked, S1 would send ${first}, and S2 would send ${second}.`;
export const pastAndFuture = (event: number, before: string, after: string) =>
  `Paths along processes and messages lead to event ${event} from ${before}, and from it to ${after}. All other events are concurrent with it.`;
export const concurrent = 'concurrent';
export const or = 'or';
export const jumpNeeds = (jump: string, senders: string) => `The jump to ${jump} needs a message from ${senders}.`;
export const soBefore = (earlier: string, later: string) => `So ${earlier} happened before ${later}.`;
export const messagesSuffice = (messages: string) => `These messages are enough: ${messages}.`;
export const noChain = (earlier: string, later: string) =>
  `They form no path from ${earlier} to ${later}, and a smaller timestamp does not imply happened-before.`;
export const knowsLatest = (holder: string, who: string, earlier: string, later: string) =>
  `${holder} can know of ${who}’s latest event, because that is a send and ${earlier} < ${later}.`;
export const stillUnderWay = (step: number, vector: string, to: string) =>
  `The message of step ${step} is still under way, and brings ${vector} to ${to}.`;
export const sendsNext = (who: string, vector: string, to: string) => `${who} sends ${vector} to ${to}.`;
export const mergesInto = (now: string) => `S3 merges it with ${now}, and increments its own entry.`;
export const checksSenderEntry =
  'A receiver first compares only the entry for the sender. If the message’s is not larger, it skips the merge and only increments its own entry.';
export const checksSenderEntryWhy =
  'The receiver then already knows of a later event of the sender, and so of the send event’s whole past. The merge would change nothing.';
export const dropsLowestBit =
  'Local and send events add 2, and a message omits the lowest bit: T is its timestamp rounded down to an even number. A receiver with clock C takes max(C, T) + 1.';
export const dropsLowestBitWhy =
  'A receive event can make a clock odd. The next send event then has T + 1, and its receive event can get the same timestamp.';
export const numberRule = 'Every event adds 1. A receiver first takes the larger of its own number and the message’s.';
export const vectorRule =
  'Every event adds 1 to its process’s counter. A receiver first takes the larger of each counter.';
export const concurrentRule =
  'Two events are concurrent if no chain of local steps and messages leads from either to the other.';

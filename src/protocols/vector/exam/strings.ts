/** The texts of the exam questions. */

export const latestEvent = 'latest event';
export const vectorsTitle = 'Can these vectors occur?';
export const vectorsAsks =
  'For each table: is there a run in which the three processes have these vectors at the same moment?';
export const noCycle = 'Happened-before has no cycle';
export const knowEachOther = (who: string, count: number, other: string, value: number) =>
  `${who} knows of event ${count} of ${other}, and ${other} knows of event ${value} of ${who}. These are their latest events, so each happened before the other.`;
export const lacksPast = (holder: string, who: string, earlier: string) =>
  `${holder}’s entry for ${who} says that ${who}’s event ${earlier} happened before. So no entry of ${holder} can be smaller than in ${earlier}.`;
export const onlySends = (who: string, entries: string, other: string) =>
  `The others’ entries for ${who} (${entries}) must be send events of ${who}. That leaves no receive event in which ${who} could learn of ${other}.`;
export const nextTitle = 'Which vector can come next?';
export const nextAsks =
  'The run goes on, and S1 and S2 may have any further events first. Which of these vectors can the next event of S3 get?';
export const namesNoSend = (who: string, count: number, step: number) =>
  `${who} counts ${count} in step ${step}, which is not a send. So no message ever carries exactly ${count} for ${who}.`;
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

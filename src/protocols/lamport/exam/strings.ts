/** The texts of the exam questions. */

export const timestamps = 'timestamps';
export const sequencesTitle = 'Can these timestamps occur?';
export const sequencesAsks =
  'For each table: is there a run with exactly these events, in which the two named events are concurrent? S1:4 is the event of S1 with timestamp 4.';
export const onlyReceives = (who: string, value: number, sent: number) =>
  `${who} jumps to ${value}, so some send event has ${sent}. But every event with ${sent} is itself a jump, and so a receive event.`;
export const oneReceiver = 'A message has one receiver';
export const oneSendForTwo = (who: string, other: string, value: number, sent: number) =>
  `${who} and ${other} both jump to ${value}, so each receives a message that carries ${sent}. But only one event has that timestamp.`;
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
export const concurrent = 'concurrent';
export const or = 'or';
export const jumpNeeds = (jump: string, senders: string) => `The jump to ${jump} needs a message from ${senders}.`;
export const soBefore = (earlier: string, later: string) => `So ${earlier} happened before ${later}.`;
export const noChain = (earlier: string, later: string) =>
  `They form no path from ${earlier} to ${later}, and a smaller timestamp does not imply happened-before.`;
export const dropsLowestBit =
  'Local and send events add 2, and a message omits the lowest bit: T is its timestamp rounded down to an even number. A receiver with clock C takes max(C, T) + 1.';
export const dropsLowestBitWhy =
  'A receive event can make a clock odd. The next send event then has T + 1, and its receive event can get the same timestamp.';

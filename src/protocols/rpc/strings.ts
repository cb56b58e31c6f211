/** What client, server and broker say about a run (docs/dev/translating.md). Titles, claims, options and flaws are in the definition. */
import { say, type Words } from '#say';

export const bookedCount = (count: number) => `${count} booked`;
export const underWay = 'under way';
export const keysKnown = 'keys known';
export const paymentOf = (payer: string, request: number) => `${payer}, payment ${request}`;
export const holds = (count: number) => `holds ${count}`;
export const messages = 'messages';
export const acknowledged = 'acknowledged';
export const waitsFor = 'waits for';
export const notYetSent = 'not yet sent';
export const answered = 'answered';

export const withKey = (account: string, amount: string, key: string) => `${account} ${amount}, key ${key}`;
export const accepted = 'accepted';
export const booked = (receipt: number) => `booked, entry ${receipt}`;
export const stored = 'stored';
export const ack = (number: number) => `ack ${number}`;
export const retries = (who: string, request: number) => `${who} got no reply and sends payment ${request} again`;
export const getsReply = (who: string, request: number) => `${who} gets the reply to payment ${request}`;
export const books = (who: string, request: number, client: string, receipt: number, account: string, amount: string) =>
  `${who} books payment ${request} of ${client} as entry ${receipt}: ${account} ${amount}`;
export const repeats = (who: string, request: number, client: string) =>
  `${who} takes payment ${request} of ${client} for a copy, and does not book it`;
export const stores = (who: string, request: number, client: string, number: number) =>
  `${who} stores payment ${request} of ${client} as message ${number}`;
export const removes = (who: string, number: number) => `${who} removes message ${number} after an ack`;

export const pays = 'pays';
export const uniqueKey = 'unique key';
export const none = 'none';
export const reply = 'reply';
export const noneYet = 'none yet';
export const paid = 'paid';
export const waits = 'waits';
export const believesPaid = 'believes it has paid, but nothing is booked';
export const retriesWithoutKey = 'got no reply: tries again, without a key';
export const retriesWithKey = 'got no reply: tries again with the same key';
export const waitsForEver = 'never tries again: waits for ever';
export const mustWait = (count: number) => `${count} more ${count === 1 ? 'payment' : 'payments'} must wait`;
export const ledger = 'ledger';
export const keysSeen = 'keys seen';
export const crash = 'crash';
export const works = 'works';
export const bookedTwice = (account: string, amount: string) => `${account} ${amount} is booked twice`;
export const knowsKey = (key: string) => `knows key ${key}: does not book it again`;
export const queue = 'queue';
export const lostInCrash = (count: number) => `lost ${count} ${count === 1 ? 'message' : 'messages'} in the crash`;
export const keepsUntil = (server: string) => `keeps them until ${server} is back`;

export const tellRetry = (process: string, request: number) =>
  say`${process} got no reply, so it sends payment ${request} again. It cannot know whether it was booked.`;
export const tellEndToEnd = (request: number, server: string, process: string) =>
  say`The reliable link delivered payment ${request}, but ${server} crashed before it replied. No link can repair that, so ${process} itself sends it again.`;
export const tellBooked = (process: string, account: string, amount: string, client: string, receipt: number) =>
  say`${client} pays ${amount} for ${account}. ${process} books the payment as entry ${receipt} of its ledger.`;
export const tellRepeat = (retry: Words, process: string, once: Words) =>
  say`${retry} as an earlier one, so ${process} ${once}. It only repeats its reply.`;
export const tellStored = (process: string, request: number, client: string) =>
  say`${process} stores payment ${request} of ${client}. The client need not wait for the server.`;
export const tellAnswered = (process: string, request: number) =>
  say`${process} gets the reply: payment ${request} is done.`;

export const bookedAgain = (payment: string, account: string, amount: string, receipt: number) =>
  `Payment ${payment} (${account} ${amount}) is booked a second time, as entry ${receipt}.`;
export const notInLedger = (payment: string) => `${payment} was answered, but it is not in the ledger.`;
export const notWithBroker = (payment: string) => `${payment} was answered, but it is not with the broker.`;

export const allAnswered = () => 'Every payment was answered.';
export const stillNoReply = (payment: string) => `${payment} still has no reply.`;
export const noBroker = () => 'There is no broker in this run.';
export const allConsumed = () => 'Every confirmed message was consumed.';
export const neverConsumed = (payment: string) => `${payment} was confirmed by the broker and never consumed.`;
export const withoutBroker = 'there is no broker in this run.';

export const sameKey = 'This request has the same key';
export const booksOnce = 'does not book the payment again';
export const tellKept = (server: string, process: string, request: number) =>
  say`${server} is down, but ${process} stores payment ${request} for later. The client need not wait.`;
export const tellTooEarly = (process: string, request: number) =>
  say`${process} hears that payment ${request} is accepted, but it is not booked. A crash of the server would lose it.`;
export const tellOthersOpen = (process: string, request: number) =>
  say`${process} gets the reply to payment ${request}. It did not wait for it: more payments are under way.`;
export const tellNextBegins = (process: string, request: number) =>
  say`${process} gets the reply to payment ${request}. Only now does it send the next one.`;
export const tellLost = (loss: Words, process: string) =>
  say`${loss}. To ${process}, a lost request and a lost reply look the same.`;
export const tellQueueLost = (process: string) =>
  say`${process} crashes. Its queue was only in memory, so payments that it has confirmed are gone from it.`;
export const tellKeysLost = (process: string) =>
  say`${process} crashes. Its ledger is on disk, but it forgets the keys that it has seen.`;
export const tellNoKey = (process: string, harm: Words) =>
  say`Without a key, ${process} takes the copy for a new payment: ${harm}.`;
export const tellKeyForgotten = (process: string, harm: Words) =>
  say`${process} lost the key in a crash, so it takes the copy for a new payment: ${harm}.`;
export const tellCopyMissed = (process: string, harm: Words) =>
  say`${process} takes the copy for a new payment: ${harm}.`;
export const triesAgain = (process: string) => `${process} retries`;
export const storedTitle = (request: number) => `Payment ${request} is stored`;
export const doneTitle = (request: number) => `Payment ${request} is done`;
export const bookedTitle = (receipt: number) => `Entry ${receipt} is booked`;
export const tooEarly = 'A reply too early';
export const replyLost = 'The reply is lost';
export const requestLost = 'The request is lost';
export const keyKnown = 'The key is known';
export const twiceTitle = 'Booked twice';
export const paidTwice = 'A client has paid twice for the same thing.';
export const paidTooOften = (count: number) =>
  say`Payments were booked more than once: the ledger has ${count} entries too many.`;
export const confirmedNotBooked = (count: number) =>
  say`${count} confirmed ${count === 1 ? 'payment is' : 'payments are'} not in the ledger.`;
export const cannotKnow = 'Without a reply, a client cannot know whether it has paid.';
export const onceDespiteRetry = 'Every payment is booked exactly once. The server recognised each copy by its key.';
export const eachOnce = 'Every payment is answered, and booked exactly once.';

export const receiptFor = (receipt: number) => `receipt ${receipt}`;

export const withoutReply = (count: number) => say`${count} ${count === 1 ? 'payment has' : 'payments have'} no reply.`;
export const allBooked = 'Every confirmed payment is booked.';
export const noneTwice = 'No payment is booked twice.';
export const waitForReply = 'The wait for one reply';
export const waitForBooking = 'The time from one confirmation to its booking';
export const extraEntries = 'The number of surplus entries in the ledger at the end';
export const clientRetries = 'The number of retries by clients';
export const waitsForAck = (process: string, server: string, number: number) =>
  say`${process} keeps message ${number} until ${server} acknowledges it.`;
export const waitsForReply = (process: string, request: number) =>
  say`${process} waits for the reply to payment ${request}.`;
export const nobodyHolds = 'No queue holds them any more.';
export const lostPayments = 'The number of confirmed payments that are in no ledger or queue';
export const booksPayment = (request: number) => `books payment ${request}`;
export const took = (count: number, time: string) => `${count} payments take ${time}`;
export const tellInTurn = (process: string, total: Words) =>
  say`Synchronous calls: ${process} waits for each reply before it sends the next request. ${total}.`;
export const tellAtOnce = (process: string, total: Words) =>
  say`Asynchronous calls: ${process} sends each request without waiting for a reply. ${total}.`;
export const tellNoRetry = (loss: Words, process: string) =>
  say`${loss}. ${process} never retries, so it keeps waiting for a reply.`;
export const deliversAgain = 'got no ack: delivers again';

export const copyTitle = 'Recognising a copy';
export const asksCopy = (server: string) => `Should ${server} treat this payment as a copy?`;
export const whyCopy = 'Only the key tells a copy from a new payment. A client may really pay the same amount twice.';
export const ackTitle = 'Removing a message';
export const asksAck = (broker: string) => `${broker} gets an ack. Does it remove a message from its queue?`;
export const whyAck = 'A message that is delivered twice gets two acks. The second must not remove the next message.';

export const pay = 'Pay';
export const loseARequest = 'Lose a request';
export const loseAReply = 'Lose a reply';
export const idempotencyKey = 'Idempotency key';
export const retry = 'Send again';
export const retriesSafely = 'A payment without a reply is sent again, and its key keeps it from being booked twice.';
export const keepsForServer = (broker: string, server: string) =>
  say`${broker} keeps each payment on disk, and delivers it again until ${server} acknowledges it.`;
export const waitsForBroker = (broker: string) =>
  say`While ${broker} is down it confirms no payment, so a client must retry until ${broker} is back.`;
export const storesOnce = (broker: string) =>
  say`The copy has the same key, so ${broker} stores the payment only once.`;
export const mayLoseQueue = (broker: string) =>
  say`When ${broker} loses its disk, every confirmed payment that it has not delivered yet is lost.`;

// Why a setting has its effect.

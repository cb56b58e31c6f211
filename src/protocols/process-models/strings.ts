/** What the process models say about a run (docs/dev/translating.md). Titles, claims, options and flaws are in the definition. */
import { say, type Words } from '#say';
import { count as counted } from '../toolkit.ts';

export const addOne = 'add 1';
export const countIs = (count: number) => `count is ${count}`;
export const loads = (who: string, count: number) => `${who} starts with ${count} from its disk`;
export const counts = (who: string, count: number, written: boolean) =>
  `${who} counts ${count} ${written ? 'and writes it to disk' : 'in memory only'}`;
export const flushes = (who: string, count: number) => `${who} writes ${count} to its disk`;
export const isTold = (who: string, count: number) => `${who} is told that the count is ${count}`;

export const countBadge = (count: number) => `count ${count}`;
export const toldBadge = (count: number) => `told ${count}`;
export const inMemory = 'count in memory';
export const onDisk = 'count on disk';
export const asksFor = 'asks for addition';
export const wasTold = 'was told';

export const repliedFirst = (count: number) => `replied before writing to disk: a restart recovers ${count}`;
export const wroteFirst = (count: number) => `wrote to disk before each reply: a restart recovers ${count}`;
export const keepsAsking = (request: number) => `no reply to #${request}: keeps asking`;
export const toldCount = 'count it was told';
export const believesLie = (count: number) => `believes a lie: the count was ${count}`;
export const lost = 'lost';
export const neverBack = 'never comes back';
export const lostInCrash = (count: number) => `lost ${counted(count, 'acknowledged addition')} in the crash`;
export const wouldLose = (count: number) => `a crash now would lose ${counted(count, 'addition')}`;
export const restarted = (count: number) => `restarted with ${count} from its disk: nothing is lost`;

export const writesThenAnswers = (process: string, count: number) =>
  say`${process} counts ${count}, writes it to disk, then answers.`;
export const answersFirst = (process: string, count: number, disk: number) =>
  say`${process} counts ${count} in memory and answers. Its disk still says ${disk}.`;
export const writes = (process: string, count: number) => say`${process} writes ${count} to its disk.`;
export const crashes = (process: string, disk: number) =>
  say`${process} crashes. Its memory is lost, its disk still says ${disk}.`;
export const keepsCount = (process: string, client: string) =>
  say`${process} keeps a count for ${client}: in memory, and on disk.`;
export const startsAgain = (process: string, count: number) =>
  say`${process} starts again and reads ${count} from its disk.`;
export const additionsLost = (count: number) => `${counted(count, 'acknowledged addition')} lost.`;
export const lies = (server: string, count: number, client: string, told: number) =>
  say`${server} has lied: it had counted ${count}, but its reply tells ${client} ${told}.`;

export const comesBackWith = (process: string, kept: number, acknowledged: number) =>
  `${process} comes back with ${kept} additions; ${acknowledged} were acknowledged`;
export const countedTwice = (server: string, request: number) => `${server} counts request ${request} a second time.`;
export const neverCounted = (request: number) => `Request ${request} is acknowledged, but was never counted.`;
export const serverLies = 'the server lies.';

export const aCounter = 'A counter';
export const restarts = (process: string) => `${process} restarts`;
export const writeThenReply = 'Write, then reply';
export const replyFirst = 'Reply first';
export const lateWrite = 'A late write';
export const falseCount = 'A false count';
export const toldTo = (client: string) => `false counts told to ${client}`;
export const readsDisk = (count: number) => `restart: reads ${count} from disk`;
export const keepsTheCount = 'keeps the count';
export const countOf = (server: string, client: string) => `Count that ${server} keeps for ${client}`;
export const erasedMemory = 'The crash erased the memory';
export const diskKept = (count: number) => say`the disk kept the count of ${count}`;
export const endRecovered = (crash: Words, disk: Words, server: string) =>
  say`${crash}, but ${disk}. ${server} restarted from there and lost nothing that it had acknowledged.`;
export const endLost = (server: string) =>
  say`${server} replied before it wrote to disk, so a crash erased additions that it had acknowledged.`;
export const endLied = (server: string, client: string) =>
  say`${server} told ${client} false counts. With arbitrary faults, a process may say anything.`;
export const endStopped = (process: string) => say`${process} never comes back. The crash-stop model allows that.`;
export const endCalm = (server: string, count: number) => say`${server} never crashed, and has counted to ${count}.`;

export const endWiped = (server: string) =>
  say`${server} lost its disk, and with it additions that it had acknowledged.`;
export const aRetry = 'A retry';
export const asksAgain = (client: string, request: number) =>
  say`${client} has no reply to request ${request}, so it asks again.`;
export const knownNumber = 'An old number';
export const countsOnce = (server: string, request: number) =>
  say`The number of request ${request} is not new to ${server}, so it replies without counting.`;
export const noAnswer = (client: string) => say`${client} has had no answer.`;
export const noAnswerSince = (client: string, time: string) => say`${client} has had no answer since ${time}.`;
export const getsAnswers = (client: string) => say`${client} keeps getting answers.`;
export const longestGap = 'The longest time without an answer';
export const nothingLost = 'No acknowledged addition is lost.';
export const lostCount = 'The number of lost additions';
export const lieCount = 'The number of false counts';
export const finalCount = 'The count at the end';
export const awaitsReply = (client: string, request: number) =>
  say`${client} waits for the reply to request ${request}.`;
export const endReused = (client: string, server: string, count: number) =>
  say`${client} lost its disk and used old request numbers again. ${server} acknowledged ${counted(count, 'addition')} without counting.`;
export const trueCount = 'true count';
export const lastAnswer = (time: string) => `last answer: ${time}`;
export const asksInVain = (server: string, client: string) =>
  say`${server} has crashed, and in the crash-stop model it never comes back. ${client} cannot know that, and asks again in vain.`;

export const countTitle = 'Counting a request';
export const asksCount = (server: string) => `Does ${server} add 1 for this request?`;
export const whyCount =
  'A client without a reply sends its request again. The server must count each request only once.';

export const crashTheServer = 'Crash the server';
export const crashTheServerBriefly = 'Crash the server for 0.5 s';
export const letTheServerLie = 'Let it lie 0.5 s';
export const processModel = 'Model';
export const crashStopModel = 'Crash-stop';
export const crashRecoveryModel = 'Crash-recovery';
export const arbitraryModel = 'Arbitrary faults';
export const writeBeforeReplying = 'Write, then reply';

export const mayLie = (server: string, client: string) =>
  say`With arbitrary faults, ${server} may report a false count, and ${client} cannot notice that.`;
export const keepsNumber = (client: string) =>
  say`${client} keeps its request number on disk, so it goes on where it stopped.`;
export const writesFirst = (server: string) =>
  say`${server} writes each count to disk before it replies, so a crash loses nothing that it has acknowledged.`;

// Why a setting has its effect.

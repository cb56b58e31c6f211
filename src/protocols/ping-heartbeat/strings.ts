/** What the detectors say about a run (docs/dev/translating.md). Titles, claims, options and flaws are in the definition. */
import { say, type Words } from '#say';
import { listOf } from '../toolkit.ts';

export const heartbeat = 'heartbeat';
export const suspected = 'suspects';
export const pingsSent = 'pings sent';
export const heartbeatsSent = 'heartbeats sent';
export const fromPeer = (peer: string) => `from ${peer}`;
export const pongs = (arrivals: number, awaited: number) => `${arrivals} pongs, ${awaited} awaited`;
export const heartbeats = (arrivals: number) => `${arrivals} heartbeats`;
export const suspectCount = (count: number) => `${count} suspects`;

export const heartbeatNumber = (number: number) => `heartbeat ${number}`;
export const ping = (round: number) => `ping ${round}`;
export const pong = (round: number) => `pong ${round}`;
export const suspects = (who: string, process: string) => `${who} suspects ${process}`;
export const trustsAgain = (who: string, process: string) => `${who} trusts ${process} again`;

export const silenceOf = (peer: string) => `silence of ${peer}`;
export const over = (time: string) => `over ${time}`;
export const trusted = 'trusts';
export const timeout = (time: string) => `timeout ${time}`;
export const answersNoPings = 'answers no pings';
export const sendsNoHeartbeats = 'sends no heartbeats';
export const nodes = (count: number) => `${count} nodes`;
export const wronglySuspects = (names: readonly string[]) => `wrongly suspects ${listOf(names)}`;
export const suspectsCrash = (names: readonly string[]) => `suspects that ${listOf(names)} crashed`;

export const tellTrust = (observer: string, subject: string) =>
  say`A message from ${subject} arrives, so ${observer} trusts it again.`;
export const tellOldDeadline = (observer: string, subject: string, verdict: Words) =>
  say`New messages do not reset the timeout, so it runs out: ${observer} suspects ${subject}. ${verdict}`;
export const tellNoPong = (subject: string, time: Words, observer: string, verdict: Words) =>
  say`A ping to ${subject} gets no answer for ${time}: ${observer} suspects it. ${verdict}`;
export const tellNoHeartbeat = (subject: string, time: Words, observer: string, verdict: Words) =>
  say`No heartbeat from ${subject} for ${time}: ${observer} suspects it. ${verdict}`;
export const rightCrashed = (subject: string) => say`${subject} has indeed crashed.`;
export const wrongPaused = (subject: string) => say`Wrong: ${subject} is only paused.`;
export const wrongUp = (subject: string) => say`Wrong: ${subject} is up.`;
export const opening = (count: number) =>
  say`${count} processes watch each other. A timeout of silence counts as a crash.`;

export const falseSuspicion = (observer: string, subject: string, time: string) =>
  `${observer} suspects ${subject}, which is up; every message between them took less than ${time}.`;
export const notTimely = 'a message was lost, or came later than the timeout assumes.';

export const allWatch = 'All watch all';
export const isSuspected = (subject: string) => `${subject} is suspected`;
export const isTrusted = (subject: string) => `${subject} is trusted`;
export const noHeartbeat = (time: string) => `no heartbeat for ${time}`;
export const noPong = (time: string) => `no pong for ${time}`;
export const stillTrusts = (subject: string) => `still trusts ${subject}`;
export const suspectsAfter = (subject: string, time: string) => `suspects ${subject}, ${time} after the crash`;
export const noticedWithin = (time: string) => say`Noticing a crash took up to ${time}.`;
export const mistakes = (count: number) =>
  say`False suspicions: ${count}. A timeout cannot tell a crash from a pause or a bad network.`;
export const mistakeCount = (count: number) => say`False suspicions: ${count}.`;
export const noMistake = 'There was no false suspicion.';
export const neverHeard = (observer: string, subject: string) =>
  say`${subject} is down, but ${observer} does not suspect it: it starts a timeout only after a first message, and none came.`;
export const tellOddTimeout = (cause: Words, subject: string, verdict: Words) =>
  say`${cause} It suspects ${subject}. ${verdict}`;
export const neverWithdrawn = 'These nodes never withdraw a suspicion, even when they hear from the suspect again.';
export const notTimed = 'no timer';
export const wrongLate = (subject: string) => say`Wrong: ${subject} is up, and its message is only late.`;
export const wrongLost = (subject: string) => say`Wrong: ${subject} is up, but its message was lost.`;
export const proof = (delay: string) => say`Here no message takes over ${delay}, so the silence proves a crash.`;
export const split = 'Mutual suspicion';
export const tellSplit =
  'No message crosses the partition, so each side suspects that the other has crashed. In fact, all are up.';
export const stillSuspected = 'Still suspected';
export const tellIgnored = (observer: string, subject: string) =>
  say`${observer} hears from ${subject} again, but still suspects it: it never withdraws a suspicion.`;

export const pongTitle = 'Answering a ping';
export const asksPong = (node: string) => `${node} gets a pong. Does that end the timeout of the unanswered ping?`;
export const whyPong =
  'A pong shows that the peer was up after that ping and all earlier ones. It says nothing about later pings.';

export const crashNotice = 'crash notice';
export const machineDown = 'its machine is down too';
export const machineUp = 'its machine still runs';
export const crashes = (who: string) => `${who} crashes`;
export const tellCrash = (who: string) => say`${who} crashes.`;
export const scriptSends = (who: string) =>
  say`The machine of ${who} still runs, and a script there sends a crash notice to each peer.`;
export const machineDies = (who: string) => say`The whole machine of ${who} is down, so it cannot send a crash notice.`;
export const tellNotice = (observer: string, subject: string, time: Words) =>
  say`${observer} gets a notice ${time} after the crash of ${subject}, and suspects it.`;
export const noWait = (time: string) => say`It need not wait for its timeout of ${time}.`;
export const restarted = (subject: string) => say`But ${subject} has already restarted.`;
export const noNoticeSent = 'A dead machine sends no notice, so the timeout is still needed.';
export const noticeLost = 'The crash notice was lost, so the timeout is still needed.';
export const noticeLate = 'The crash notice has not arrived.';
export const noticeAfterRestart = 'A crash notice arrived after its process had restarted.';
export const onlyNotices = (observer: string, subject: string) =>
  say`${subject} is down, but ${observer} still trusts it: it relies on notices alone, and ignores its timeout.`;
export const byNotice = (time: string) => say`A notice made a crash known within ${time}.`;
export const byTimeout = (time: string) => say`By timeout it took up to ${time}.`;

export const crashANode = 'Crash a node';
export const pauseANode = 'Pause a node for 0.5 s';
export const heartbeatStyle = 'Heartbeats';
export const pingStyle = 'Pings';

export const heartbeatsTooRare = (timeout: string, gap: string) =>
  say`Heartbeats can be ${gap} apart, more than the timeout of ${timeout}, so a healthy node can be suspected.`;
export const pongsTooSlow = (timeout: string, trip: string) =>
  say`A round trip can take ${trip}, more than the timeout of ${timeout}, so a healthy node can be suspected.`;
export const shortSilence = 'The silence ends before a timeout runs out, so it causes no suspicion.';
export const quickRestart = (process: string) =>
  say`${process} restarts before a timeout runs out, so no node notices the crash.`;

// Why a setting has its effect.

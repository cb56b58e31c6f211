/** What client and server say about a run (docs/dev/translating.md). Titles, claims, options and flaws are in the definition. */
import { say, type Words } from '#say';

export const requestsWaiting = 'requests waiting';
export const request = 'request';
export const answered = 'answered';
export const givenUp = 'given up';

export const write = (key: string, value: string) => `write ${key}=${value}`;
export const read = (key: string) => `read ${key}`;
export const replyToWrite = 'reply';
export const replyEmpty = 'reply: no value';
export const reply = (result: string) => `reply: value ${result}`;
export const suspects = (who: string, process: string) => `${who} suspects ${process}`;
export const trustsAgain = (who: string, process: string) => `${who} trusts ${process} again`;
export const executes = (who: string, request: number, client: string, op: string, key: string) =>
  `${who} executes request ${request} of ${client}: ${op} ${key}`;
export const reportsFailure = (who: string, request: number) => `${who} reports that request ${request} failed`;
export const givesUp = (who: string, request: number) => `${who} gives up request ${request}: its outcome is unknown`;

export const waits = 'waits';
export const timedOut = 'timed out';
export const noteFailure = (time: string) => `no reply in ${time}: reports a failure`;
export const noteUnknown = (time: string) => `no reply in ${time}: outcome unknown`;
export const replyLost = 'executed, but the reply was lost';
export const replyLate = 'executed, but no reply came in time';
export const notExecuted = 'not executed';
export const foundDown = 'request found it down: not executed';
export const requestLost = 'network lost the request: not executed';

export const titleRequest = 'A request';
export const titleTimeout = 'Timeout';
export const titleExecuted = 'Executed';
export const titleReply = 'A reply arrives';
export const tellAlike = (clients: number, time: string) =>
  say`${clients} clients see the same thing: no reply for ${time}. None can tell why, or whether its request was executed.`;
export const endTimeouts = (late: number, all: number, executed: number) =>
  say`${late} of ${all} requests timed out, with ${executed} of them executed anyway.`;
export const tellRequest = (process: string, request: number, server: string) =>
  say`${process} sends request ${request} to ${server} and waits for the reply.`;
export const tellFailure = (time: string, process: string, request: number) =>
  say`No reply for ${time}: ${process} reports that request ${request} failed. That is only a guess.`;
export const tellUnknown = (time: string, process: string, request: number) =>
  say`No reply for ${time}: ${process} gives up. It cannot know whether request ${request} was executed.`;
export const tellExecuted = (process: string, request: number, client: string) =>
  say`${process} executes request ${request} of ${client} and replies.`;
export const tellTrust = (server: string, process: string) =>
  say`A reply from ${server} arrives, so ${process} trusts it again.`;

export const failedButExecuted = (who: string, request: string) =>
  `${who} reports that its request ${request} failed, but the server has executed it.`;
export const wrongReply = (client: string, reply: number, request: number) =>
  `${client} returns the reply to request ${reply} as the result of request ${request}.`;
export const allAnswered = 'Every request was answered.';
export const silenceNoticed = () => 'A missing reply is noticed after one timeout.';
export const allInTime = () => 'Every request was answered in time.';
export const stillWaits = (client: string, time: string) =>
  `${client} has waited ${time} for a reply and suspects nobody.`;

export const tooFewReplies = 'There are too few replies so far.';
export const timeout = 'timeout';
export const timeoutOf = (time: string) => `timeout: ${time}`;
export const replies = 'replies';
export const lateReplies = 'replies that come too late';
export const detectionTime = 'time until a crash is noticed';

export const tellOddFailure = (cause: Words) => say`${cause} It reports a failure. That is only a guess.`;
export const tellOddUnknown = (cause: Words) =>
  say`${cause} It gives up without knowing whether the request was executed.`;
export const titleTwice = 'Executed twice';
export const tellTwice = (process: string, client: string) =>
  say`${process} executes the same request of ${client} again: it does not check for copies.`;
export const noRequest = 'No request has been made.';
export const unanswered = (count: number, all: number) => say`${count} of ${all} requests got no answer.`;
export const moreUnanswered = (count: number) => say`${count} more got no answer.`;
export const timeoutTellsNothing = 'A timeout does not tell what happened.';
export const whyReplyLate = (request: number, client: string) =>
  say`${client} read the reply to request ${request} too late.`;
export const waitForOne = 'The wait for one reply';
export const executionCount = 'The number of executions';
export const falseFailureCount = 'The number of executed requests that are reported as failed';
export const awaitsReply = (client: string, request: number) =>
  say`${client} waits for the reply to request ${request}.`;
export const hasNoTimeout = 'It has no timeout, and does not ask again.';
export const tradeOff = (timeout: string, share: number, detection: string) =>
  `With a timeout of ${timeout}, ${share} % of the replies come too late, and a crash is noticed after about ${detection}. A longer timeout trades one for the other.`;
export const tellLate = (late: number, all: number, timeout: string) =>
  `${late} of ${all} replies took longer than the timeout of ${timeout}. To the client, a slow reply looks like a crash.`;
export const noReply = 'no reply';
export const endWaiting = (client: string) =>
  say`${client} gets no reply. Without a timeout it just keeps waiting, and suspects nothing.`;
export const tellFalseFailure = (time: string, process: string, request: number) =>
  say`No reply for ${time}, so ${process} reports a failure. That is wrong: request ${request} was executed.`;
export const endFalseFailures = (wrong: number, all: number) =>
  say`${wrong} of the ${all} requests that were reported as failed took effect anyway.`;

export const replyTitle = 'Matching a reply';
export const asksReply = (client: string) => `${client} waits for a reply. May it return the result in this one?`;
export const whyReply =
  'A request that has timed out can still be answered. That reply says nothing about a later request.';

export const sendAWrite = 'Write';
export const loseTheRequest = 'Write, lose the request';
export const loseTheReply = 'Write, lose the reply';
export const withoutAReply = 'Without a reply';
export const reportUnknown = 'Report “unknown”';
export const reportFailure = 'Report “failed”';
export const keepWaiting = 'Wait for ever';

export const timeoutTooShort = (timeout: string, longest: string) =>
  say`A reply can take ${longest}, more than the timeout of ${timeout}, so a client can give up on a healthy server.`;
export const stillInTime = (timeout: string) =>
  say`The reply still arrives within the timeout of ${timeout}, so the client only waits longer.`;

// Why a setting has its effect.

/** The list of what has happened up to the playhead. */

import { list } from '../language.ts';

export const history = 'History';
export const historyOf = (process: string) => `History of ${process}`;
export const showAll = 'Show all';
export const showEarlier = (time: string) => `Show rows before ${time}`;
export const nothingYet = 'Nothing has happened yet.';
export const skipToTheResult = 'Skip to the result';
export const result = 'Result';

export const writes = (client: string, write: string) => `${client} writes ${write}`;
export const reads = (client: string, key: string) => `${client} reads ${key}`;
export const appends = (client: string, value: string, key: string) => `${client} appends ${value} to ${key}`;
export const requests = (client: string, request: string) => `${client} requests “${request}”`;
export const atServer = (request: string, server: string) => `${request} at ${server}`;
export const atLeastTimes = (count: number) => `${count}+ times`;
export const waits = 'waits';
export const notSentYet = 'not sent yet';
export const neverSent = 'never sent';
export const failed = 'failed';
export const unknown = 'result unknown';
export const doneIn = (time: string) => `✓ in ${time}`;
export const gets = (result: string, time: string) => `✓ gets ${result} in ${time}`;
export const getsNothing = (time: string) => `✓ finds no value, in ${time}`;
export const withRetries = (fate: string, count: number) => `${fate}, ${count} ${count === 1 ? 'retry' : 'retries'}`;

export const keepSending = (clients: readonly string[], count: number, what: string) =>
  `${list(clients)} ${count === 1 ? 'keeps' : 'keep'} ${what === 'reads' ? 'reading' : what === 'writes' ? 'writing' : 'sending requests'}`;
export const countDone = (count: number) => `${count} answered`;
export const countFailed = (count: number) => `${count} failed`;
export const countUnknown = (count: number) => `${count} unknown`;
export const countWaiting = (count: number) => `${count} waiting`;

export const lost = (count: number) => `${count} ${count === 1 ? 'message is' : 'messages are'} lost.`;
export const lostToRunning = (count: number) =>
  `${count} ${count === 1 ? 'message is' : 'messages are'} lost, not counting those to a process that is down.`;
export const sentOnlyAt = (time: string) => `It is sent only at ${time}.`;
export const beforeRetry = (reason: string) => `Before the retry: ${reason}`;
export const later = (reason: string) => `Later: ${reason}`;
export const lastAnswerAt = (time: string) => `The last answer comes at ${time}.`;
export const lostAtIt = (count: number) => `${count} ${count === 1 ? 'message to it is' : 'messages to it are'} lost.`;
export const messagesHit = (count: number) => `That makes ${count} so far.`;

export const becomes = (process: string, role: string) => `${process} becomes the ${role}`;
export const isNoLonger = (process: string, role: string) => `${process} is no longer the ${role}`;
export const chainIs = (chain: string) => `The chain is ${chain}`;
export const noChain = 'There is no chain';
export const claimBreaks = (claim: string) => `A claim breaks: “${claim}”`;
export const showLatest = 'Show the latest row';

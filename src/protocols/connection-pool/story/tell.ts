/** Tells where each socket goes, and why a request finds none. */

import { say, type Words } from '#say';
import { shareOf } from '../../common/request-words.ts';
import { type AtStep, narration, type Telling } from '../../toolkit.ts';
import { keepsOpen, reuses, timeWaitLength } from '../algorithm/client.ts';
import type { Answer, messages, Shortage, steps } from '../algorithm/messages.ts';

const focus = { chain: 1 };

export const tell = narration<typeof messages, typeof steps>({
  despite: [reuses, keepsOpen, timeWaitLength],
  steps: {
    open: ({ who, detail: { port, request } }) => ({
      title: 'A new connection',
      text: say`${who} opens a connection for request ${request}. That takes socket ${port}, and a round trip for the handshake.`,
      focus,
    }),
    reuse: ({ who, detail: { request } }) => ({
      title: 'A connection is reused',
      text: say`${who} sends request ${request} over a connection from its pool. It needs no new socket and no handshake.`,
      weight: 'key',
      focus,
    }),
    answer: ofAnswer,
    'no-socket': ofShortage,
    'time-out': ({ who, detail: { port, request } }) => ({
      title: 'A request times out',
      text: say`${who} times out on socket ${port}, and gives up request ${request}.`,
      weight: 'harm',
      focus,
    }),
    'time-wait': ({ who, detail: { port } }) => ({
      title: 'TIME-WAIT begins',
      text: say`${who} has closed the connection, but socket ${port} is not free yet. It stays in TIME-WAIT to discard late segments.`,
      weight: 'key',
      focus,
    }),
    free: ({ who, detail: { port } }) => ({
      title: 'TIME-WAIT ends',
      text: say`TIME-WAIT ends for socket ${port}, so ${who} can use it again.`,
      focus,
    }),
  },
});

function ofAnswer({ who, detail: { request, response, isKept } }: AtStep<Answer>): Telling {
  if (request !== response) {
    const text = say`Response ${response} arrives on a connection that has been reused. ${who} takes it as the answer to request ${request}.`;
    return { title: 'The wrong response', text, weight: 'harm', focus };
  }
  return {
    title: isKept ? 'Into the pool' : 'The connection closes',
    text: say`${who} gets response ${response}, and ${isKept ? say`keeps the connection open in its pool` : 'closes the connection'}.`,
    rule: keepsOpen,
    focus,
  };
}

function ofShortage({ who, detail }: AtStep<Shortage>): Telling {
  const text = say`Request ${detail.request} fails, because ${who} <fault>has no free socket</fault>. ${tellShortage(detail)}`;
  return { title: 'No socket is free', text, weight: 'harm', focus };
}

function tellShortage({ waiting, sockets }: Shortage): Words {
  if (waiting === 0) return say`Every socket has a connection.`;
  return say`${shareOf(waiting, sockets, 'socket')} ${waiting === 1 ? 'is' : 'are'} in TIME-WAIT.`;
}

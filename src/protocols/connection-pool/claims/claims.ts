/** Requests that share a connection must not get each other's responses. */

import { broken, type Claim, type Step, situationAt } from '../../toolkit.ts';
import { steps } from '../algorithm/messages.ts';

export const ownResponse: Claim<null, Step<typeof steps, 'answer'>> = {
  id: 'own-response',
  claim: 'No request gets the response to another one.',
  source: 'RFC 9112 §9.3',
  on: ['answer'],
  start: null,
  observe: (_memory, _world, { id, process, detail: { request, response } }) => [
    null,
    request === response
      ? undefined
      : broken([id], `${process} takes response ${response} as the answer to request ${request}.`),
  ],
};

export const exhausted = situationAt(steps, 'no-socket', { id: 'exhausted', title: 'No socket is free' });

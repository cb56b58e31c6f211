import { roundedLength } from '../../core/base/words.ts';
import { decision, fieldOf, type QuestionKind } from '../../core/questions/practice.ts';
import { chainOf } from '../../protocols/chain/algorithm/configuration.ts';
import type { Of } from '../../protocols/chain/algorithm/messages.ts';
import { hasLease, servesReads } from '../../protocols/chain/algorithm/reads.ts';
import { isSynced, type ServerState } from '../../protocols/chain/algorithm/state.ts';
import { chainSettings, placeInChain, updateQuestions } from './chain-kinds.ts';

const settings = chainSettings('chain');

export const kinds: readonly QuestionKind[] = [
  ...updateQuestions(settings),
  decision<ServerState, Of<'Request'>>({
    id: 'read',
    title: 'Answering a read',
    settings,
    note: 'The control plane takes a server out of the chain only after its lease has ended.',
    on: 'Request',
    rules: [servesReads, hasLease],
    asks: (server) => `Does ${server} answer this read with a value?`,
    why: {
      yes: 'The tail has nothing but committed updates, and its lease shows that it has not been replaced.',
      no: 'Only a tail with a running lease may answer. Another server may have uncommitted updates, and a replaced tail may lack committed ones.',
    },
    where: ({ before, event }) =>
      event.payload.op === 'read' && isSynced(before) && chainOf(before.configuration).includes(before.self.id),
    knows: ({ before, event }) => {
      const left = before.leaseUntil - event.reading.monotonic;
      return {
        ...placeInChain(before),
        lease: left > 0 ? `ends in ${roundedLength(left)}` : `ended ${roundedLength(-left)} ago`,
      };
    },
    carries: () => ({ operation: 'read' }),
    answer: ({ events }) => fieldOf(events, 'read', 'key') !== undefined,
  }),
];

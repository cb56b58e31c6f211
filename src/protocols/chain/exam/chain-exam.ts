/** The exam questions of chain replication. */

import { type ExamKind, exam, joined, listOf, present } from '../../toolkit.ts';
import { isNewRequest } from '../algorithm/updates.ts';
import { changes } from './changes.ts';
import { laterReads } from './later-reads.ts';
import { model } from './model.ts';
import { sentLists } from './sent-lists.ts';
import { type ChainState, spreadOf } from './state.ts';

const paper = exam<ChainState>({
  form: 'paper',
  id: 'paper-servers',
  title: 'Follow a chain through crashes',
  asks: 'After the last step, what is x on each server, and which updates does it keep for resending (Sent), in their order? Also give the result of any read.',
  model,
  steps: [11, 12],
  rules: [isNewRequest],
  columnRules: {
    x: 'A server applies updates in the head’s order, and only those that have reached it.',
    Sent: 'A server keeps each update that it passes on until the ack for it arrives.',
    'read returns': 'The tail answers a read with the updates that it has at that step.',
  },
  interest({ servers, reads }) {
    const senders = servers.slice(0, -1);
    const hasLostOne = servers[0]?.history.some((update, place) => update !== place + 1);
    if (!hasLostOne || senders.every(({ acked }) => acked === 0)) return 0;
    const hasEarlyRead = reads.some(({ result }) => result.length !== servers.at(-1)?.history.length);
    return (spreadOf(servers) - 1) * (new Set(senders.map(({ acked }) => acked)).size + Number(hasEarlyRead));
  },
  explain({ servers, updates }) {
    const { id, history, acked } = present(servers[0], 'head');
    const lost = updates.filter((one) => !history.includes(one));
    const resent = history.filter((one, place) => history.slice(0, place).some((earlier) => earlier > one));
    const kept = servers.at(-1)?.history[acked];
    return joined([
      lost.length > 0 && `Only crashed servers had ${listOf(lost.map((one) => `update ${one}`))}.`,
      ...resent.map((one) => `Update ${one} was lost in a crash and resent, so it comes after a newer one.`),
      kept !== undefined && `The tail has update ${kept}, but ${id} keeps it in Sent until the ack arrives.`,
    ]);
  },
});

export const kinds: readonly ExamKind[] = [paper, sentLists, laterReads, changes];

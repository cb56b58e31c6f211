/** What a scenario can choose: the order of delivery, and how the members chat. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const KLEPPMANN = 'Kleppmann: Distributed Systems, lecture notes, “Broadcast”';

export const options = defineOptions({
  order: {
    title: 'Order',
    hint: 'Best-effort sends once to each member. Reliable also relays. FIFO, causal and total add a hold-back queue to that. For total order the first member is the sequencer.',
    fallback: 'causal',
    choices: ['best-effort', 'reliable', 'fifo', 'causal', 'total'],
  },
  relay: {
    title: 'Relay',
    hint: 'A member sends each new message on to all others, except with best-effort. Without relays a message takes only the direct link, as in most exercises, and agreement is not promised.',
    fallback: true,
    needs: { option: 'order', values: ['reliable', 'fifo', 'causal', 'total'], otherwise: false },
  },
  vectors: {
    title: 'Vectors',
    hint: 'In causal order, a vector counts the messages that the sender has delivered. Kleppmann’s notes leave the message itself out, so the first carries [0 0 0]. Birman, Schiper and Stephenson count it: [1 0 0].',
    fallback: 'kleppmann',
    choices: ['kleppmann', 'birman'],
    needs: { option: 'order', values: ['causal'] },
  },
  chatter: {
    kind: 'integer',
    title: 'Random lines',
    hint: 'How many questions and suggestions each member makes by itself, at random times. With 0 it says only what you press.',
    fallback: 2,
    min: 0,
    max: 20,
    perProcess: true,
  },
  typing: {
    title: 'Time to reply',
    hint: 'Each member replies to the questions of the member before it, this long after it has delivered one.',
    fallback: 20 * MS,
    perProcess: true,
  },
});

export type BroadcastInput = ProcessInput<OptionsOf<typeof options>>;
export type Order = BroadcastInput['options']['order'];

export const ORDER_TITLES: Readonly<Record<Order, string>> = {
  'best-effort': 'best-effort broadcast',
  reliable: 'reliable broadcast',
  fifo: 'FIFO broadcast',
  causal: 'causal broadcast',
  total: 'total order broadcast',
};

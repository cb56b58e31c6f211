/** What a scenario can choose: the timing of a probe, its helpers, and how long a suspicion lasts. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const SOURCE = 'Das, Gupta, Motivala 2002';

export const options = defineOptions({
  period: {
    title: 'Protocol period',
    hint: 'Each node probes one other node in each period. Without an ack by the end of the period, it suspects that node.',
    fallback: 400 * MS,
    perProcess: true,
  },
  pingTimeout: {
    title: 'Ping timeout',
    hint: 'How long a node waits for the direct ack before it asks helpers. It should leave two round trips of the period.',
    fallback: 100 * MS,
    perProcess: true,
  },
  helpers: {
    kind: 'integer',
    title: 'Helpers k',
    hint: 'How many other nodes are asked to ping a silent node.',
    fallback: 1,
    min: 1,
    max: 14,
    ceiling: { of: (processes) => processes.length - 2, because: 'neither the prober nor its target can help' },
    perProcess: true,
  },
  suspicionPeriods: {
    kind: 'integer',
    title: 'Suspicion timeout',
    hint: 'After how many periods a node removes a node that it suspects. The period in which it begins to suspect counts as one.',
    fallback: 5,
    min: 1,
    max: 100,
    dial: { from: 1, to: 10, step: 1 },
    perProcess: true,
  },
  retransmits: {
    kind: 'integer',
    title: 'Retransmits',
    hint: 'On how many of its messages a node piggybacks each update.',
    fallback: 6,
    min: 1,
    max: 100,
    perProcess: true,
  },
  targets: {
    title: 'Choice of targets',
    hint: 'Round-robin: all other nodes in a random order, then in a new one. Random: a new draw in each period.',
    fallback: 'round-robin',
    choices: ['round-robin', 'random'],
    perProcess: true,
  },
  rejoin: {
    title: 'Rejoining',
    hint: 'A removal is not final: a higher incarnation number brings the node back, as in HashiCorp’s memberlist.',
    fallback: false,
  },
  forgetIncarnation: {
    title: 'Forget the incarnation',
    hint: 'A node keeps its incarnation number only in memory, so a crash resets it.',
    fallback: false,
    perProcess: true,
  },
});

export type SwimInput = ProcessInput<OptionsOf<typeof options>>;

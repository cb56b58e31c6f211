import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';
import { isPlayer } from './messages.ts';

export const options = defineOptions({
  tick: {
    title: 'Tick',
    hint: 'Time between two snapshots of the server.',
    fallback: 50 * MS,
    max: 10_000 * MS,
    dial: { from: 10 * MS, to: 250 * MS, step: 10 * MS },
  },
  inputs: {
    title: 'Input interval',
    hint: 'How often a player tells the server where it wants to go.',
    fallback: 100 * MS,
    max: 10_000 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter(isPlayer),
  },
});

export type GameInput = ProcessInput<OptionsOf<typeof options>>;

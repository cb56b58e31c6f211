/** What a scenario can choose: who calls whom, how many, how often and for how long. */
import { defineOptions, MS, type OptionsOf, type ProcessInput, type Scenario } from '../../toolkit.ts';

export const options = defineOptions({
  mode: {
    title: 'Mode',
    hint: 'Push: a node that knows the rumor tells random nodes. Pull: a node that does not know it asks random nodes. Push-pull: both.',
    fallback: 'push',
    choices: ['push', 'pull', 'push-pull'],
  },
  fanout: {
    kind: 'integer',
    title: 'Fan-out',
    hint: 'How many different nodes each node picks in a round.',
    fallback: 1,
    min: 1,
    max: 15,
    dial: { from: 1, to: 5, step: 1 },
    ceiling: { of: (processes) => processes.length - 1, because: 'a node picks among the other nodes' },
    perProcess: true,
  },
  interval: { title: 'Round', hint: 'The time from one round to the next.', fallback: 100 * MS },
  stopAfter: {
    kind: 'integer',
    title: 'Stop after (0: never)',
    hint: 'For how many rounds a node pushes the rumor. With 0 it never stops. It always answers a pull.',
    fallback: 0,
    min: 0,
    max: 100,
    dial: { from: 0, to: 10, step: 1 },
    needs: { option: 'mode', values: ['push', 'push-pull'] },
    perProcess: true,
  },
});

export type GossipInput = ProcessInput<OptionsOf<typeof options>>;

/** The length of a round, µs. */
export function intervalOf(scenario: Scenario): number {
  return Number(scenario.options.interval ?? options.interval.fallback);
}

/** Rounds are counted in true time, from 1. */
export function roundAt(scenario: Scenario, at: number): number {
  return Math.floor(at / intervalOf(scenario)) + 1;
}

export function startOfRound(scenario: Scenario, round: number): number {
  return (round - 1) * intervalOf(scenario);
}

/**
 * A staged run with a few small changes. A typed change often differs from the original only at a boundary, such as a
 * tie or an even number of processes, which the staged runs avoid and faults seldom produce.
 */

import type { Scenario } from '../../../core/model/scenario.ts';
import { MAX_DURATION } from '../../../core/scenario/limits.ts';
import { namesOf } from '../../../core/scenario/validate/cast.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { RandomSource } from '../../../core/sim/random-source.ts';
import { MS, requestsFor, withRequests } from '../aimed/setting.ts';
import { isAllowed } from '../space.ts';

type Variation = (scenario: Scenario, random: RandomSource, protocol: ProtocolDefinition) => Scenario;

const withFixedDelay: Variation = (scenario, random) => {
  const delay = random.oneOf([scenario.network.delay[1], 10 * MS, 25 * MS, 50 * MS]);
  return { ...scenario, network: { ...scenario.network, delay: [delay, delay] } };
};

const withOtherSize: Variation = (scenario, random, protocol) => ({
  ...scenario,
  processes: namesOf(Math.max(2, scenario.processes.length + random.oneOf([-1, 1, 1])), protocol),
});

const withOtherOption: Variation = (scenario, random, { options }) => {
  const changed = random.someOf(options, 1).map((option) => {
    const value = scenario.options[option.id] ?? option.fallback;
    if (option.kind === 'choice') return [option.id, random.oneOf(option.choices)];
    if (typeof value !== 'number') return [option.id, typeof value === 'boolean' ? !value : value];
    return [
      option.id,
      random.oneOf([value >> 1, 2 * value, ...(option.kind === 'integer' ? [1, value - 1, value + 1] : [])]),
    ];
  });
  return { ...scenario, options: { ...scenario.options, ...Object.fromEntries(changed) } };
};

const withMoreWork: Variation = (scenario, random, protocol) => {
  const longer = { ...scenario, duration: Math.min(2 * scenario.duration, MAX_DURATION) };
  return withRequests(longer, requestsFor(scenario, protocol), random);
};

const withCopies: Variation = (scenario) => ({ ...scenario, network: { ...scenario.network, duplicatePpm: 300_000 } });

const withCrash: Variation = (scenario, random) => {
  const at = random.within(0, Math.floor(scenario.duration / MS / 2)) * MS;
  return {
    ...scenario,
    faults: [...scenario.faults, { kind: 'crash', process: random.oneOf(scenario.processes), at }],
  };
};

const VARIATIONS = [withFixedDelay, withOtherSize, withOtherOption, withMoreWork, withCopies, withCrash];

export function varied(base: Scenario, protocol: ProtocolDefinition, random: RandomSource): Scenario {
  return random.someOf(VARIATIONS, random.within(1, 3)).reduce((scenario, vary) => {
    const other = vary(scenario, random, protocol);
    return isAllowed(other, protocol) ? other : scenario;
  }, base);
}

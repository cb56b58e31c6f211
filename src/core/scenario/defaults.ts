/** Default settings. The defaults for processes, clients and options come from the protocol. */

import type { Network, Scenario, SystemModel } from '../model/scenario.ts';
import { DEFAULT_QUEUE } from '../sim/engine/service.ts';
import { without } from '../sim/staging/lines.ts';

export const DEFAULTS: Pick<Scenario, 'seed' | 'duration' | 'network' | 'model'> = {
  seed: 1,
  duration: 10_000_000,
  network: { delay: [2_000, 10_000], loss: 0, duplicate: 0, fifo: false, transport: 'datagram' } satisfies Network,
  model: { timing: 'partially-synchronous', process: 'crash-recovery' } satisfies SystemModel,
};

/** Settings of the network and the model that a scenario leaves out while they have these values. */
export const LOAD_DEFAULTS = {
  tail: 0,
  service: 0,
  serviceTimes: 'fixed',
  queue: DEFAULT_QUEUE,
  arrivals: 'fixed',
} as const;

export function withoutLoadDefaults<Settings extends Network | SystemModel>(settings: Settings): Settings {
  return Object.entries(LOAD_DEFAULTS).reduce(
    (rest, [key, value]) => (Reflect.get(rest, key) === value ? without(rest, key) : rest),
    settings,
  );
}

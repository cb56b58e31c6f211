/** How near a state is to the goal: which of its parts are true, and how high the numbers have climbed. */
import { visibleFields } from '../../../core/sim/goal/names.ts';
import { heightOf, needOf, partsOf, passes } from '../../../core/sim/goal/parts.ts';
import { follow, valueOfJson } from '../../../core/sim/goal/values.ts';
import { hash } from '../../../core/sim/randomness.ts';
import { mixLow } from '../../verify/hash.ts';
import { situationNamed } from '../../verify/never.ts';
import type { System } from '../../verify/system.ts';
import type { Local } from '../../verify/tables.ts';
import { abstractionOf } from './abstraction.ts';
import { memoized } from './memoized.ts';

export interface Progress {
  /** The state's share of the walks. Each true part or event doubles it, and it grows with the highest number. */
  readonly share: number;
  /** Tells states apart whose progress differs. */
  readonly key: number;
}

const NONE: Progress = { share: 1, key: 0 };

/** The progress of the system's current state. A claim has none. */
export function progressOf({ processes, claims, locals, memories }: System): () => Progress {
  const { protocol, scenario, lanes } = processes;
  const goal = situationNamed(protocol, claims.monitors[0]?.id)?.goal;
  if (goal === undefined) return () => NONE;
  const parts = partsOf(needOf(goal.condition));
  const ofLocal = memoized((local) => {
    const { lane, snapshot, up } = processes.locals[local] as Local;
    const process = processes.idOf(lane);
    const named = [...(goal.cards.get(process) ?? [])].filter(([name]) => goal.reads.get(process)?.has(name));
    const fields = {
      ...visibleFields(protocol, snapshot, up),
      ...Object.fromEntries(named.map(([name, read]) => [name, read(snapshot)])),
    };
    const met = parts.flatMap(({ kind, places, test }, index) => {
      const isOwn = kind === 'state' && places.every(([, id]) => id === lanes[lane]);
      const value = isOwn && test ? follow(fields, test.path) : undefined;
      return test && value !== undefined && passes(test, valueOfJson(value)) ? [index] : [];
    });
    // Cells keep only the order of numbers, and so would never lead to round 20.
    const highest = abstractionOf(fields, lanes).numbers.reduce((most, one) => Math.max(most, Math.floor(one)), 0);
    return { ...progressBy(met), height: Math.min(highest, heightOf(parts)) };
  });
  const ofMemory = memoized((memory) => progressBy(Object.keys(Object(claims.memoryOf(0, memory)).latched)));
  return () => {
    let { share, key } = ofMemory(memories[0] as number);
    let height = 0;
    for (let lane = 0; lane < scenario.processes.length; lane += 1) {
      const own = ofLocal(locals[lane] as number);
      share *= own.share;
      key = (key + own.key) | 0;
      height = Math.max(height, own.height);
    }
    // Squared, since each higher term or round costs a timeout, and timeouts count against a cell.
    return { share: share * (height + 1) * (height + 1), key: mixLow(key, height) };
  };
}

function progressBy(met: readonly (number | string)[]): Progress {
  return { share: met.reduce<number>((share) => 2 * share, 1), key: hash(0, met.join()) };
}

import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { Holder } from '../../../core/sim/staging/roles.ts';
import type { ProcessState } from '../../../core/sim/world.ts';

/** The role and epoch of each process, from which a word such as `leader` is resolved. */
export function holdersAmong(protocol: ProtocolDefinition, processes: readonly ProcessState[]): readonly Holder[] {
  return processes.map(({ id, snapshot, status }) => ({
    ...protocol.describe(snapshot),
    id,
    isDown: status === 'crashed',
  }));
}

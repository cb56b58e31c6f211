/** Cached descriptions of processes. */
import type { ProcessDescription } from '../core/sim/protocol/presentation.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import type { Snapshot } from '../core/sim/statechart/machine.ts';

const descriptions = new WeakMap<Snapshot, ProcessDescription>();

/** A snapshot never changes, so neither does its description. */
export function descriptionOf(protocol: Pick<ProtocolDefinition, 'describe'>, snapshot: Snapshot): ProcessDescription {
  const known = descriptions.get(snapshot);
  if (known !== undefined) return known;
  const description = protocol.describe(snapshot);
  descriptions.set(snapshot, description);
  return description;
}

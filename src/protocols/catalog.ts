/** Every protocol, loaded: for the command line and the tests. The page opens doors one by one: `loading.ts`. */
import type { Catalog, ProtocolDefinition } from '../core/sim/protocol.ts';
import { loadAll } from './loading.ts';
import { currentId } from './registry.ts';

export const protocols: readonly ProtocolDefinition[] = await loadAll();

export const catalog: Catalog = (id) => protocols.find((protocol) => protocol.id === currentId(id));

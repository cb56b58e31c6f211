/** The protocols that the laws run on: all, or those of the folders that `LIGHTCONE_ONLY=raft,chain` names. */
import { protocols as all } from '../../src/protocols/catalog.ts';
import { folderOf } from '../../src/protocols/modules.ts';

const only = process.env.LIGHTCONE_ONLY?.split(',').map(folderOf);

export const protocols = all.filter(({ id }) => only?.includes(folderOf(id)) ?? true);

if (protocols.length === 0) throw new Error(`LIGHTCONE_ONLY names no protocol: ${only}`);

export function isTested(id: string): boolean {
  return protocols.some((protocol) => protocol.id === id);
}

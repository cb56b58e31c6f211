/** The protocols that the laws run on: all, or those of the folders that `LIGHTCONE_ONLY=raft,chain` names. */
import { protocols as all } from '../../src/protocols/catalog.ts';
import { folderOf } from '../../src/protocols/modules.ts';
import { drafts } from '../../src/protocols/registry.ts';

const only = process.env.LIGHTCONE_ONLY?.split(',').map(folderOf);

export const protocols = all.filter(({ id }) => only?.includes(folderOf(id)) ?? true);

if (protocols.length === 0) throw new Error(`LIGHTCONE_ONLY names no protocol: ${only}`);

export function isTested(id: string): boolean {
  return protocols.some((protocol) => protocol.id === id);
}

export function isPublished({ id }): boolean {
  return !drafts.includes(id);
}

/** The laws of an optional part bind a draft that has it, and every published protocol (docs/dev/laws.md). */
export function isBoundBy(part: 'tell' | 'scene' | 'work', protocol): boolean {
  return isPublished(protocol) || protocol[part] !== undefined;
}

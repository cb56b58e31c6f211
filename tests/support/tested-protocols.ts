/** The protocols that the laws run on: all, or those of the folders that `LIGHTCONE_ONLY=raft,chain` names. */
import { protocols as all } from '../../src/protocols/catalog.ts';
import { folderOf } from '../../src/protocols/modules.ts';
import { drafts } from '../../src/protocols/registry.ts';
import { IS_SAMPLE } from './run-count.ts';

const only = process.env.LIGHTCONE_ONLY?.split(',').map(folderOf);

export const protocols = all.filter(({ id }) => only?.includes(folderOf(id)) ?? true);

if (protocols.length === 0) throw new Error(`LIGHTCONE_ONLY names no protocol: ${only}`);

/** Between them they have every form of scene, logical and physical clocks, a transport, and figures of their own. */
export const LAB_SAMPLE = [
  ...['raft', 'two-phase-commit', 'vector', 'cache', 'kafka', 'consistent-hashing'],
  ...['chord', 'nakamoto', 'lww', 'ntp', 'isolation', 'tcp-connection'],
];

/** The input of a law about the lab. In `npm test -- --ci` it is only the sample (docs/dev/laws.md). */
export const labProtocols = protocols.filter(({ id }) => !IS_SAMPLE || LAB_SAMPLE.includes(id));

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

/** The lines after which the file no longer says that a process has its role. */
import { knownTerm } from './known-words.ts';
import { type Line, textOf } from './line.ts';
import type { RoleChange } from './plain-log.ts';

const anyOf = (sources: readonly string[]) => new RegExp(sources.join('|'), 'i');
/** The verb has no object: "restarts its timer" is no restart. */
const ALONE = '(?! (?!at |in |with |from |after |as )[a-z])';

const STARTS = anyOf([
  'etcd Version: |starting an etcd server|restarting (?:local )?member|raft: initial configuration',
  String.raw`Starting \w+ agent`,
  String.raw`\b(?:restart|reboot)(?:s|ed|ing)?\b${ALONE}`,
]);
const STOPS = anyOf([
  String.raw`pre-?candidate|received \w+ signal|caught signal|closing etcd server|^panic: `,
  String.raw`\b(?:shut(?:s|ting)? ?down|kill(?:ed)?|crash(?:es|ed)?|exiting)\b${ALONE}`,
]);
const STEPS_DOWN = /step(?:s|ped|ping)? ?down|lost leadership|leadership lost|no longer (?:the |a )?leader/i;

export function isStart(message: string): boolean {
  return STARTS.test(message);
}

export function isEnd(message: string, { role }: RoleChange): boolean {
  return STOPS.test(message) || (role !== 'follower' && STEPS_DOWN.test(message));
}

const STATE = /\b(?:state|role|status)\W{1,3}(leader|candidate|follower)\b/i;
/** Not "Candidate 1": a new leader still counts its votes under that name. */
const TITLE = /\b(leader|follower)[\s:[(]{0,4}(\w+)/i;

const CAMPAIGNS =
  /\b(?:start|begin)(?:s|ed|ing)? (?:an? |the )?(?:new )?election\b(?! ?time)|\brequest(?:s|ing)? votes\b/i;

/** The line shows that a change was not logged, or not understood: it has a later term, another role or an election. */
export function contradicts(line: Line, { host, role, term }: RoleChange): boolean {
  const found = term === undefined ? undefined : knownTerm(line);
  if (found !== undefined && Number(textOf(line, found)) > (term ?? 0)) return true;
  if (role !== 'candidate' && CAMPAIGNS.test(line.text)) return true;
  const title = TITLE.exec(line.text);
  const stated = title?.[2] === host ? title[1] : STATE.exec(line.text)?.[1];
  return stated !== undefined && stated.toLowerCase() !== role;
}

const GROUP =
  /\b(?:group|gid|region|shard|partition|range|channel|tablet)[_-]?(?:id)?(?:"?[=:] ?"?|[ [-](?=\d))([\w-]+)|[,[]r(\d+)\/|\bG(\d+)\b/i;

/** The Raft group that a line names. */
export function groupOf({ text, body }: Line): string | undefined {
  return GROUP.exec(text.slice(body))?.slice(1).join('');
}

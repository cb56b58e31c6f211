/** The lines after which the file no longer says that a process has its role. */
import { knownTerm } from './known-words.ts';
import { type Line, textOf } from './line.ts';
import { type Program, startsProgram, stopsProgram } from './own-program.ts';
import type { RoleChange } from './plain-log.ts';
import { isDoubted } from './role-phrases.ts';
import { tokensOf, WORD } from './tokens.ts';
import { isProcessNoun } from './vocabulary.ts';

const anyOf = (sources: readonly string[]) => new RegExp(sources.join('|'), 'i');
const SIGNAL = '(?:sig)?(?:term|terminated?|int|interrupt|kill|quit)';

const RESIGNS = /demot(?:ed|ing) self|failed to renew lease|sent 0 priority/i;

/** What known systems write as they start, and as they stop or give up a role. */
const STARTS = anyOf([
  'etcd Version: |starting an etcd server|restarting (?:local )?member|raft: initial configuration',
  'Starting (?:Consul|Nomad) agent|Starting quorum peer|Reading configuration from: |kafka.Log4jController',
  String.raw`MongoDB starting|SERVER RESTARTED \*|(?:Redis|Valkey) is starting|\] initializing \.\.\.|\] version\[\d`,
]);
const STOPS = anyOf([
  String.raw`(?:received|caught) (?:${SIGNAL} signal|signal\W{1,3}(?:signal=)?${SIGNAL}|sig(?:term|int))\b`,
  'closing etcd server|^panic: |agent: (?:shutdown complete|Exit code)|(?:consul|nomad|server): shutting down server',
  String.raw`ready to exit, bye|Now exiting|\] stopping \.\.\.|Terminating process due to signal`,
  '(?:bec[oa]mes?|to) pre-?candidate',
  RESIGNS.source,
]);
const FAILOVER_ENDS = /[+-](?:failover-end|failover-abort|switch-master)/;

/** Anybody's words, which count only if they are about the process. */
const RESTARTS = /\b(?:restart|reboot)(?:s|ed|ing)?\b/i;
const DIES = /\b(?:shut(?:s|ting)? ?down|kill(?:ed|ing)?|crash(?:es|ed|ing)?|exiting)\b/i;
const STEPS_DOWN = /\b(?:step(?:s|ped|ping)? ?down|lost leadership|leadership lost|no longer (?:the |a )?leader)\b/i;
/** Whoever has the leader's key, lock or lease leads, in any system. */
const LEADERS_LOCK = '(?:leader(?:ship)?|master) (?:key|lock|lease)';
const GIVES_UP = anyOf([
  String.raw`\b(?:(?:releas|remov|delet)(?:e[sd]|ing)|g[ai]v(?:es?|ing) up|lost) (?:the |its |my )?${LEADERS_LOCK}\b`,
  String.raw`\b${LEADERS_LOCK} (?:is |was )?(?:released|removed|deleted|lost)\b`,
]);

/** Spares most lines the other tests. */
const MAY_START = /start|reboot|version|initial|configuration|Log4j/i;

export interface Writer {
  /** It logs every change of its role, and so is taken only at the words of known systems and of whole programs. */
  readonly logsAll?: boolean;
  /** It has written the ribbon's line. */
  readonly program?: Program | undefined;
}

export function isStart(line: Line, host: string, { logsAll, program }: Writer): boolean {
  if (!MAY_START.test(line.text)) return false;
  return STARTS.test(line.text) || startsProgram(line, program) || (!logsAll && isDoneBy(line, host, RESTARTS));
}

export function isEnd(line: Line, { host, role }: RoleChange, { logsAll, program }: Writer): boolean {
  if (stopsProgram(line, program)) return true;
  if (STOPS.test(textOf(line, line.message)) || FAILOVER_ENDS.test(line.text)) return true;
  if (role === 'leader' && isDoneBy(line, host, GIVES_UP, true)) return true;
  return !logsAll && (isDoneBy(line, host, DIES) || (role !== 'follower' && isDoneBy(line, host, STEPS_DOWN, true)));
}

const FROM_LEADER = /\bfrom\W{1,3}(?:leader|primary|master)|\bleader\W{0,3}(?:[-=]{1,4}>|→)|"oldState": ?"PRIMARY/i;

/** Whether the line says that its writer has led until now. */
export function isStepDown(line: Line): boolean {
  return [STEPS_DOWN, FROM_LEADER, RESIGNS, GIVES_UP].some((pattern) => pattern.test(line.text));
}

const FILLER = /^(?:is|was|am|has|been|being|got|just|now|and|so|then|gracefully|i|we|it|leader|candidate)$/i;
/** "restarts its timer" is no restart, and "killed=false" no end. */
const OBJECT =
  /^(?: (?!(?:at|in|with|from|after|as|due|because|now|complete|completed|called)\b)\w| ?[=:] ?(?:false|0))/i;

/** In "timer stopped, exiting" only that part ends. */
const PART_OF_PROCESS = /\b(?:timer|ticker|thread|loop|(?:go)?routine|task)\b[^\]]{0,40}$/i;

/** The verb has no subject or object but the process: not "session shutdown", and not "S2 crashed" in a line of S1. */
function isDoneBy(line: Line, host: string, verb: RegExp, takesObject = false): boolean {
  const found = verb.exec(textOf(line, line.message));
  if (found === null) return false;
  const from = line.message.from + found.index;
  const to = from + found[0].length;
  if (isDoubted(line, from)) return false;
  const tokens = tokensOf(line);
  const isSelf = (text: string, form: string) =>
    form === WORD ? text === host || isProcessNoun(text.toLowerCase()) : numberIn(text) === numberIn(host);
  const subject = tokens.findLast((token) => token.to <= from && !FILLER.test(token.text));
  const isApart = subject === undefined || /[,;:.\])|]| - /.test(line.text.slice(subject.to, from));
  if (isApart && verb === DIES && PART_OF_PROCESS.test(line.text.slice(line.message.from, from))) return false;
  if (!isApart && !isSelf(subject.text, subject.form)) return false;
  if (takesObject || !OBJECT.test(line.text.slice(to, line.message.to))) return true;
  const object = tokens.filter((token) => token.from >= to).slice(0, 2);
  return object.every(({ text, form }) => isSelf(text, form));
}

export function numberIn(name: string): string | undefined {
  return /\d+/.exec(name)?.[0];
}

const STATE = /\b(?:state|role|status)\W{1,3}(leader|candidate|follower)\b/i;
/** Not "Candidate 1": a new leader still counts its votes under that name. */
const TITLE = /\b(leader|follower)[\s:[(]{0,4}(\w+)/i;
const CAMPAIGNS =
  /\b(?:start|begin)(?:s|ed|ing)? (?:an? |the )?(?:new )?election\b(?! ?(?:time|tick|loop|thread))|\brequest(?:s|ing)? votes\b/i;

/** Signs of a change that was not logged, or not understood. A later term alone may be that of a message. */
export type Doubt = 'role' | 'term';

/** `none`: the line names the ribbon's role. Undefined: it says nothing about it. */
export function doubtIn(line: Line, { host, role, term }: RoleChange): Doubt | 'none' | undefined {
  const title = TITLE.exec(line.text);
  const stated = (title?.[2] === host ? title[1] : STATE.exec(line.text)?.[1])?.toLowerCase();
  if (stated !== undefined && stated !== role) return 'role';
  const campaign = role === 'follower' ? CAMPAIGNS.exec(line.text) : null;
  if (campaign !== null && !isDoubted(line, campaign.index)) return 'role';
  const found = term === undefined ? undefined : knownTerm(line);
  if (found !== undefined && Number(textOf(line, found)) > (term ?? 0)) return 'term';
  return stated === undefined ? undefined : 'none';
}

const GROUP =
  /\b(?:group|gid|region|shard|partition|range|channel|tablet)[_-]?(?:id)?(?:"?[=:] ?"?|[ [-](?=\d))([\w-]+)|[,[]r(\d+)\/|\bG(\d+)\b|\bNode <([\w.-]{1,80})\/|\[c?(\d{5})[:,]n?\d{5}\]/i;

/** The Raft group that a line names. */
export function groupOf({ text, body }: Line): string | undefined {
  return GROUP.exec(text.slice(body))?.slice(1).join('');
}

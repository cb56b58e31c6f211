/** The phrases that state a role beyond doubt. docs/log-formats.md names their sources. */
import { type Line, spanAt, textOf } from './line.ts';
import type { Role, Span } from './plain-log.ts';
import { roleOf, systemRole } from './system-phrases.ts';

/** The span is that of the role's word. */
export interface Statement extends Span {
  readonly role: Role;
  /** Where the phrase begins. */
  readonly start: number;
  /** The log's own name for the role, if it has another. */
  readonly title?: string | undefined;
  /** `library` and `system`: a fixed phrase of a program that logs every change. `field` and `title`: see `roleTag`. */
  readonly kind: 'library' | 'system' | 'plain' | 'hearsay' | 'field' | 'title';
  /** Only a system's phrase and a tag have these. The rest of their line may speak of others. */
  readonly term?: number | undefined;
  readonly group?: string | undefined;
  /** The member that has the role, if the phrase names it. */
  readonly member: string | undefined;
}

const ANY_ROLE = '(?:leader|candidate|follower)';
const ROLE = `(?:state_?)?(?<role>${ANY_ROLE})`;
const TITLES = 'primary|secondary|backup|master|coordinator';
/** These have other uses too, so they count only at the end of a clause: not in "head of the queue" or "replica set". */
const CHAIN_ROLES = 'head|middle|tail';
const OTHER_ROLES = 'replica|standby|slave|observer|witness|arbiter|sequencer';
const CLAUSE_ENDS =
  '(?= ?(?:$|[^\\w -]|- )| (?:node|server|now|in|at|for|after|and|as|because|with|of (?:the )?chain)\\b)';
const ROLE_OR_TITLE = `(?:state_?)?(?<role>${ANY_ROLE}|${TITLES}|(?:${CHAIN_ROLES}|${OTHER_ROLES})${CLAUSE_ENDS}|(?:${OTHER_ROLES})(?= of ))`;
const QUOTE = String.raw`[\s[('":]{0,3}`;
const MEMBER = String.raw`(?<member>[\w.:-]{0,80}\w)`;
const CHANGE = '(?:convert|chang|switch|transition|transit|transform|turn|revert|promot|mov)(?:e|s|es|ed|ing)?';
const RETREAT = '(?:step(?:s|ped|ping)? down|f[ae]ll(?:s|ing)? back)';

const phrases = (kind: Statement['kind'], sources: readonly string[]) =>
  sources.map((source) => ({ kind, pattern: new RegExp(source, 'i') }));

const PHRASES = [
  ...phrases('library', [
    // etcd: becomeFollower, becomeCandidate and becomeLeader in raft.go.
    String.raw`\b(?<member>[\da-f]{1,16}) became ${ROLE} at term \d`,
    // hashicorp: runFollower, runCandidate and runLeader in raft.go, before and with structured logging.
    String.raw`Node at (?<member>\S{1,80}) \[\w+\] entering ${ROLE} state`,
    String.raw`entering ${ROLE} state(?:.{0,80}?Node at (?<member>\S{1,80}) \[)?`,
  ]),
  ...phrases('hearsay', [
    // etcd: run in node.go.
    String.raw`raft\.node: \w+ (?:elected|changed) (?<role>leader) (?:from \w+ to )?${MEMBER} at term`,
    String.raw`\b(?:accept|recogni[sz]e|acknowledge)(?:s|e?d) ${MEMBER} as (?:the )?(?:new )?(?<role>leader)\b`,
  ]),
  ...phrases('plain', [
    String.raw`\b(?:bec[oa]mes?|becoming|now(?<=(?:^|is |am |'m |[\]:] {1,4})now)|turn(?:s|ed)|elected(?: as)?(?! a )|(?:takes over|up|initiali[sz]ed|start(?:s|ed|ing)) as) (?:an? |the )?(?:new )?${QUOTE}${ROLE_OR_TITLE}\b`,
    String.raw`(?:\bI(?: am|'m)(?: the)?|(?<=\d\]? )is the|\b(?:pro|de)moted (?:(?:it)?self )?to(?: an?| the)?) (?:new )?${ROLE_OR_TITLE}\b`,
    String.raw`\b(?:${CHANGE}|${RETREAT}) (?:(?:its )?(?:state|role|status|(?:it)?self) )?(?:from {1,4}\S{1,20} )?(?:in)?to (?:a |the )?${QUOTE}${ROLE}\b`,
    String.raw`\bfrom(?<=\b(?:${CHANGE}|state|role)\b.{1,40}) ${QUOTE}${ANY_ROLE}\W? to ${QUOTE}${ROLE}\b`,
    String.raw`\b(?:(?:won|wins?) (?:the )?election|election won)\b`,
    String.raw`(?<=\d\]? (?:is |was )?)(?<role>elected)(?=[,.!]|$| (?:in|at|for) term)`,
    // "At term 1" is often the term before the election.
    String.raw`\b(?<campaign>start|begin)(?:s|ed|n?ing)? (?:an? |the )?(?:new )?(?:leader )?election(?= for (?:new )?term\W{1,3}\d)`,
    // "Follower -> Leader" is no step of Raft, so it is the way of a message.
    String.raw`(?!follower\W+leader)${ANY_ROLE}[\])]? ?(?:[-=]{1,4}>|→)${QUOTE}${ROLE}\b`,
    `(?:成为|变为|变成|转为|转换为|当选为?)了?(?:新的)? ?${ROLE}`,
  ]),
];

const HAS_ROLE = new RegExp(`${ANY_ROLE}|elect|${TITLES}|${CHAIN_ROLES}|${OTHER_ROLES}`, 'i');
const DOUBTS =
  'not|cannot|never|no|fail(?:s|ed)?|unable|if|when|until|before|whether|will|would|should|may|might|can|could|must|attempt(?:s|ing)?|try|tries|trying|wants?|wait(?:s|ing)?|about|ready|another|other|someone|that|who|nobody';
const DOUBT = new RegExp(
  String.raw`(?:\b(?:${DOUBTS})\b|n['’]t\b|[不未没无想]|尝试|准备)[^,;:.!，\]]{0,40}$|\b(?:to|for|after|of) $`,
  'i',
);
/** "leader failed", "leader is 2", "leader 2", "leader's" and "leader?" say something else. */
const OTHER_SENSE =
  /^(?:\s?(?:fail|失败|\?)|['’]s| (?:is|if|id|election|shard|(?:for|of) (?:the )?(?:partition|topic|key))\b|-\w|[\s:=[(]{1,3}(?:[a-z]*-?\d|(?:node|server|process|peer) \d|false))/i;

export function statementOf(line: Line): Statement | undefined {
  const own = systemRole(line);
  if (own !== undefined) return { ...own, start: own.from, kind: 'system', member: undefined };
  const message = textOf(line, line.message);
  const changed = changeInFields(line);
  if (changed !== undefined || !HAS_ROLE.test(message)) return changed;
  for (const { kind, pattern } of PHRASES) {
    const found = pattern.exec(message);
    if (found === null) continue;
    const written = found.groups?.role?.toLowerCase() ?? 'election';
    const role = roleOf(found.groups?.campaign ? 'candidate' : written.startsWith('elect') ? 'leader' : written);
    const start = line.message.from + found.index;
    if (isDoubted(line, start)) continue;
    if (kind === 'plain' && OTHER_SENSE.test(message.slice(found.index + found[0].length))) continue;
    const word = spanAt(start + found[0].toLowerCase().lastIndexOf(written), written);
    return { from: word.from, to: word.to, start, ...role, kind, member: found.groups?.member };
  }
  return undefined;
}

const CHANGE_IN_FIELDS = new RegExp(
  `"(?:from|old|prev|previous)_?(?:state|role)?": ?"${ANY_ROLE}", ?"(?:to|new|next)_?(?:state|role)?": ?"(?<role>${ANY_ROLE})(?=")`,
  'i',
);

/** Without a word for a change, "from" and "to" may be the way of a message. */
function changeInFields({ text, message }: Line): Statement | undefined {
  const found = CHANGE_IN_FIELDS.exec(text);
  const word = found?.groups?.role;
  if (!found || word === undefined || !/state|role|transition|change|"new"/i.test(text)) return undefined;
  const span = spanAt(found.index + found[0].length - word.length, word);
  return { ...span, start: message.from, ...roleOf(word), kind: 'plain', member: undefined };
}

/** Whether the clause before an offset denies what follows, or only wishes it. */
export function isDoubted({ text, message }: Line, offset: number): boolean {
  return DOUBT.test(text.slice(Math.max(message.from, offset - 60), offset));
}

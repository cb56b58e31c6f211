/** How systems other than the Raft libraries log a server's own role. docs/log-formats.md lists them. */
import { knownWriter } from './known-writers.ts';
import { type Line, spanAt, textOf } from './line.ts';
import type { Role, Span } from './plain-log.ts';

/** The span is that of the word which says so. */
export interface SystemRole extends Span {
  readonly role: Role;
  readonly title: string | undefined;
  readonly term: number | undefined;
  readonly group: string | undefined;
}

interface Phrase {
  /** It has the group `word`, and may have `term` and `group`. */
  readonly pattern: RegExp;
  /** The state's name, if that is not the word. */
  readonly state?: string;
}

const ZOOKEEPER = '(?<word>LOOKING|LEADING|FOLLOWING|OBSERVING)';
const MONGODB = '(?<word>PRIMARY|SECONDARY|RECOVERING|ROLLBACK|STARTUP2|ARBITER|REMOVED)';
/** Elasticsearch also quotes its phrases within other lines. */
const BEGINS = String.raw`(?:\] |"message": ?")`;
/** A lease's name follows, or is a field in any logger's format. */
const LEASE = String.raw`(?:.{0,200}?\block"?[=:] ?"?| {1,2})`;

const phrase = (source: string, state?: string): Phrase => ({ pattern: new RegExp(source), ...(state && { state }) });

const PHRASES = [
  // ZooKeeper: QuorumPeer and FastLeaderElection.
  phrase(String.raw`(?:^|[\]-] {1,9}|INFO:? {1,9}|"message": ?")${ZOOKEEPER}(?: ?$|"| - LEADER ELECTION| \(org\.)`),
  phrase('Peer state changed: (?<word>looking|leading|following|observing)'),
  phrase(`(?:PeerState set to |Notification: my state: ?)${ZOOKEEPER}`),
  phrase(String.raw`${ZOOKEEPER} \(my state\)`),
  // Kafka: QuorumState, and KafkaController before KRaft.
  phrase(String.raw`Completed transition to (?<word>[A-Z][a-z]{1,20})(?:State)?\(.{0,1200}?\bepoch=(?<term>\d{1,15})`),
  phrase(String.raw`\d successfully elected as the (?<word>controller)`),
  phrase(String.raw`\[Controller (?:id=)?\d{1,9}\]:? (?<word>Resigned)`),
  // MongoDB, as text and as JSON.
  phrase(String.raw`\] (?:transition to|replSet) ${MONGODB}(?: from [A-Z]| ?$)`),
  phrase(`"Replica set state transition", ?"attr": ?\\{"newState": ?"${MONGODB}"`),
  phrase(String.raw`lection succeeded, assuming (?<word>primary) role\D{1,30}(?<term>\d{1,15})`),
  // Elasticsearch. See also `changeOfMaster`.
  phrase(String.raw`${BEGINS}(?:(?:zen-disco-)?elected-as-|new_)(?<word>master)(?:.{0,1500}?term: (?<term>\d{1,15}))?`),
  phrase(`${BEGINS}(?<word>detected_master)`, 'follower'),
  phrase(`${BEGINS}(?<word>master_left|master(?= not discovered))`, 'candidate'),
  // Patroni.
  phrase(String.raw`\b[Ii] am (?:\(\S{1,80}\),? )?the (?<word>(?:standby )?leader) with the lock`),
  phrase(String.raw`\b[Ii] am (?:\(\S{1,80}\),? )?a (?<word>secondary)(?: \(\S{1,80}\))?,? and`),
  phrase('(?:promoted self to|acquired session lock as) (?:a )?(?<word>(?:standby )?leader)'),
  // Sentinel elects a leader for one failover. Redis has its role in each line.
  phrase(String.raw`\+elected-(?<word>leader) master (?<group>\S{1,80})`),
  phrase(String.raw`\+(?<word>try-failover) master (?<group>\S{1,80})`, 'candidate'),
  phrase(String.raw`\d:(?<word>M) \d\d [A-Z][a-z]{2} `, 'master'),
  phrase(String.raw`\d:(?<word>S) \d\d [A-Z][a-z]{2} `, 'replica'),
  // Keepalived, and the leader election of Kubernetes' client-go.
  phrase(String.raw`\((?<group>[\w.-]{1,80})\):? Entering (?<word>MASTER|BACKUP|FAULT) STATE`),
  phrase(String.raw`uccessfully (?<word>acquired) lease${LEASE}(?<group>[\w./-]{1,200})`, 'leader'),
  phrase(String.raw`ttempting to (?<word>acquire) leader lease${LEASE}(?<group>[\w./-]{0,200}\w)`, 'candidate'),
];
/** Most lines have none of the phrases, and one test says so. */
const ANY_PHRASE = new RegExp(PHRASES.map(({ pattern }) => pattern.source.replace(/\?<\w+>/g, '?:')).join('|'));

const SYNONYMS = new Map([
  ['leading', 'leader'],
  ['following', 'follower'],
]);
const LEADS = /^(?:leader|standby leader|primary|master|controller|coordinator|sequencer|head)$/;
const SEEKS = /^(?:candidate|looking|prospective)$/;

/** A state that neither leads nor seeks a leader is drawn as a follower's, under its own name. */
export function roleOf(state: string): Pick<SystemRole, 'role' | 'title'> {
  const name = SYNONYMS.get(state.toLowerCase()) ?? state.toLowerCase();
  const role = LEADS.test(name) ? 'leader' : SEEKS.test(name) ? 'candidate' : 'follower';
  return { role, title: name === role ? undefined : name };
}

export function systemRole(line: Line): SystemRole | undefined {
  if (!ANY_PHRASE.test(line.text)) return changeOfMaster(line);
  for (const { pattern, state } of PHRASES) {
    const found = pattern.exec(line.text);
    const { word, term, group } = found?.groups ?? {};
    if (found === null || word === undefined) continue;
    const span = spanAt(found.index + found[0].indexOf(word), word);
    return { ...span, ...roleOf(state ?? word), term: term === undefined ? undefined : Number(term), group };
  }
  return undefined;
}

const MASTER_CHANGED =
  /^master node changed \{previous \[.{0,800}?\], current \[(?:\{(?<master>[^}]{1,80})\}|\])(?:.{0,1500}?term: (?<term>\d{1,15}))?/;

/** Every node of Elasticsearch writes this line, so its role depends on whom the line names. */
function changeOfMaster(line: Line): SystemRole | undefined {
  const at = line.text.indexOf('master node changed');
  const found = at < 0 ? null : MASTER_CHANGED.exec(line.text.slice(at));
  const writer = found && knownWriter(line);
  if (!found || !writer) return undefined;
  const { master, term } = found.groups ?? {};
  const state = master === undefined ? 'candidate' : master === textOf(line, writer) ? 'master' : 'follower';
  const isKnown = master !== undefined && term !== undefined;
  return { ...spanAt(at, 'master'), ...roleOf(state), term: isKnown ? Number(term) : undefined, group: undefined };
}

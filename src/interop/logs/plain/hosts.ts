/** Decides the final process name of each log entry. */
import { hasFileRule } from './log-hints.ts';
import type { PlainLog, Rule } from './plain-log.ts';
import type { Entry } from './sections.ts';
import { isProcessNoun } from './vocabulary.ts';

/**
 * If fewer than this fraction of a file's lines name a process, the names may be mentions of peers, not of the writer.
 */
const MIN_NAMED_FRACTION = 0.3;

/**
 * Sets the entries' hosts in place. `member` is the one member that a known library's messages name, if there is one.
 */
export function settleHosts(
  entries: readonly Entry[],
  paths: readonly string[],
  rules: readonly Rule[],
  member: string | undefined,
): PlainLog['lanesFrom'] {
  const written = entries.filter(({ isAside }) => !isAside);
  const names = fileNames(paths);
  if (hasFileRule(rules)) {
    for (const entry of written) entry.host = names[entry.file];
    return 'files';
  }
  const hosts = hostsOf(written);
  // A server names itself in only a few lines, so a single name found by a key or a known format applies to all lines.
  // A single name found in a sentence is not enough evidence.
  const isAlone =
    hosts.length === 1 && rules.every(({ meaning, by }) => meaning !== 'process' || by === 'key' || by === 'known');
  if (hosts.length === 0 || isAlone) {
    const name = hosts[0] ?? member;
    for (const entry of written) entry.host = name ?? (names.length === 1 ? names[0] : 'log');
    return name === undefined ? 'nothing' : 'lines';
  }
  const aliases = aliasesOf(hosts, rules);
  if (aliases.size > 0) for (const entry of written) entry.host = aliases.get(entry.host ?? '') ?? entry.host;
  return 'lines';
}

/**
 * Treats a file as one process if it names no process, or only occasionally names those of other files. Sets the
 * entries' hosts in place.
 */
export function settleNamelessFiles(entries: readonly Entry[], paths: readonly string[]): void {
  const names = fileNames(paths);
  const files = [
    ...Map.groupBy(
      entries.filter(({ isAside }) => !isAside),
      ({ file }) => file,
    ).values(),
  ];
  const isNamed = (own: readonly Entry[]) =>
    own.filter(({ host }) => host !== undefined).length >= MIN_NAMED_FRACTION * own.length;
  const known = new Set(files.filter(isNamed).flatMap(hostsOf));
  if (known.size === 0) return;
  for (const own of files) {
    if (isNamed(own) || !hostsOf(own).every((host) => known.has(host))) continue;
    for (const entry of own) entry.host = names[entry.file];
  }
}

export function hostsOf(entries: readonly Entry[]): string[] {
  const hosts = new Set<string>();
  for (const { host } of entries) if (host !== undefined) hosts.add(host);
  return [...hosts];
}

/** S2 comes before S10. */
export function sortedHosts(hosts: readonly string[]): string[] {
  return hosts
    .map((host) => ({ host, key: host.replace(/\d+/g, (digits) => digits.padStart(20, '0')) }))
    .sort((one, other) => (one.key < other.key ? -1 : Number(one.key > other.key)))
    .map(({ host }) => host);
}

/** Maps names such as "S1" and "Leader1" to "1", so that they are the same process as "Server 1" in other lines. */
function aliasesOf(hosts: readonly string[], rules: readonly Rule[]): Map<string, string> {
  const aliases = new Map<string, string>();
  if (!hosts.some((host) => /^(?:(?:leader|candidate|follower)[-_]?)?\d+$/i.test(host))) return aliases;
  for (const host of hosts) {
    const [, stem = '', number = ''] = /^(\p{L}+)[-_.]?(\d+)$/u.exec(host) ?? [];
    const noun = stem.toLowerCase();
    const isLabel = rules.some((rule) => rule.by === 'place' && rule.label === noun);
    if (noun !== '' && (isLabel || isProcessNoun(noun))) aliases.set(host, number);
  }
  return aliases;
}

/** The parts of the paths that differ: `n1` of `run/n1/etcd.log`. */
export function fileNames(paths: readonly string[]): string[] {
  const parts = paths.map((path) => path.replace(/\.(?:log|txt|out|jsonl?)$/i, '').split(/[/\\]/));
  const common = new Set(parts[0]?.filter((part) => parts.every((others) => others.includes(part))));
  const names = parts.map((own) => own.filter((part) => !common.has(part)).join('/') || own.at(-1) || 'log');
  return new Set(names).size === names.length ? names : names.map((name, index) => `${name} (${index + 1})`);
}

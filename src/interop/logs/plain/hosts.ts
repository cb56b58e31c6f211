/** Settles the name of each entry's process. */
import { hasFileRule } from './log-hints.ts';
import type { PlainLog, Rule } from './plain-log.ts';
import type { Entry } from './sections.ts';
import { isProcessNoun } from './vocabulary.ts';

/** A file's own writer begins fewer of its lines than this share with the name of another process. */
const MENTIONS = 0.3;

/** Changes the entries' hosts. `member` is the only one that a library's phrases name. */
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
  // A server names itself in few of its lines. One name in a sentence does not show that it is alone.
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

/** Changes the entries' hosts: a file that names no process, or only now and then one of other files, is a process. */
export function settleNamelessFiles(entries: readonly Entry[], paths: readonly string[]): void {
  const names = fileNames(paths);
  const files = [
    ...Map.groupBy(
      entries.filter(({ isAside }) => !isAside),
      ({ file }) => file,
    ).values(),
  ];
  const isNamed = (own: readonly Entry[]) =>
    own.filter(({ host }) => host !== undefined).length >= MENTIONS * own.length;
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

/** "S1" is the process that other lines call "Server 1" or "Leader1". */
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

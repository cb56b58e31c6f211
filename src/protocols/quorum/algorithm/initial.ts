/** Replicas that start with values: `initial S1 x=a version=2`. */
import type {
  EarlierWrite,
  Json,
  LiveWorld,
  Problem,
  ProcessId,
  Result,
  Scenario,
  StateAccessors,
} from '../../toolkit.ts';
import { fail, ok, optionsGiven, PersistentMap, wholeNumber } from '../../toolkit.ts';
import type { Client } from './client.ts';
import { type Entry, isNewer } from './entry.ts';
import { EMPTY_TREE, withEntry } from './merkle.ts';
import { options, replicasOf } from './options.ts';
import type { Replica } from './replica.ts';

type Start = Pick<Scenario, 'initial'>;

/** The writer of all initial values. It takes no part in the run. */
const EARLIER_CLIENT = 'C0';
/** `value` and `version` alone are about this key. */
const USUAL_KEY = 'x';

export const initialReplica: StateAccessors<Replica> = {
  initial(values) {
    const read = readEntries(values);
    if (!read.ok) return read;
    return ok({
      entries: read.value.reduce((all, entry) => all.set(entry.key, entry), PersistentMap.empty<Entry>()),
      tree: read.value.reduce((tree, entry) => withEntry(tree, undefined, entry), EMPTY_TREE),
    });
  },
  initialHelp: {
    KEY: `the value of any key, or a value and its version: x=a,2. An earlier client ${EARLIER_CLIENT} has written it`,
    value: `the same as ${USUAL_KEY}`,
    version: 'the version of the values in this line that have none; by default 1',
  },
  initialOf: ({ entries }) => ({
    version: entries.get(USUAL_KEY)?.version ?? 0,
    ...Object.fromEntries(entries.entries().map(([key, { value }]) => [key, value])),
  }),
  fields: ({ entries }) => ({ value: entries.get(USUAL_KEY)?.value ?? null }),
};

function readEntries({ version: usual, ...values }: Readonly<Record<string, Json>>): Result<readonly Entry[], string> {
  const entries: Entry[] = [];
  for (const [name, given] of Object.entries(values)) {
    if (given === null) continue;
    const key = name === 'value' ? USUAL_KEY : name;
    const [value, version = usual ?? 1, ...rest] = Array.isArray(given) ? given : [given];
    if (value === undefined || typeof value === 'object' || rest.length > 0)
      return fail(`${name} must be a value, or a value and its version: ${name}=a,2`);
    const read = wholeNumber(1)(version);
    if (!read.ok) return fail(`the version of ${key} ${read.error}`);
    if (entries.some((one) => one.key === key)) return fail(`value is the same as ${key}: give only one of them`);
    entries.push({ key, value: String(value), version, writer: EARLIER_CLIENT });
  }
  return entries.length === 0 && usual ? fail(`version needs a value: ${USUAL_KEY}=a version=2`) : ok(entries);
}

/** Each replica's copy of each key, the newest first. */
export function copiesAtStart({ initial }: Start): readonly (Entry & { readonly replica: ProcessId })[] {
  const copies = Object.entries(initial).flatMap(([replica, values]) => {
    const read = readEntries(values);
    return read.ok ? read.value.map((entry) => ({ ...entry, replica })) : [];
  });
  return copies.sort((one, other) => other.version - one.version);
}

export function checkVersions(scenario: Scenario): Problem | undefined {
  const seen = new Map<string, Entry & { readonly replica: ProcessId }>();
  for (const copy of copiesAtStart(scenario)) {
    const { key, version, value, replica } = copy;
    const twin = seen.get(`${version} ${key}`) ?? copy;
    seen.set(`${version} ${key}`, twin);
    if (twin.value === value) continue;
    const message = `version ${version} of ${key} is ${twin.value} on ${twin.replica}: give the newer value a higher one, as in version=${version + 1}`;
    return { path: `initial.${replica}`, message };
  }
  return undefined;
}

/** A write counts as finished if W replicas start with it or a newer one. This is the newest of those. */
export function finishedAtStart(key: string, setting: Scenario | LiveWorld): Entry | undefined {
  return copiesAtStart(setting).filter((copy) => copy.key === key)[writeQuorumIn(setting) - 1];
}

/** Of clients with different W, the largest counts. */
function writeQuorumIn(setting: Scenario | LiveWorld): number {
  const given = (client: ProcessId) =>
    Number('option' in setting ? setting.option('W', client) : (optionsGiven(setting, client).W ?? options.W.fallback));
  const largest = setting.clients.length === 0 ? given('') : Math.max(...setting.clients.map(given));
  return Math.min(largest, replicasOf(setting.processes).length);
}

export function earlierWrites(setting: Scenario | LiveWorld): readonly EarlierWrite[] {
  const all = copiesAtStart(setting);
  return [...new Set(all.map(({ key }) => key))].flatMap((key) => {
    const copies = all.filter((copy) => copy.key === key);
    const finished = copies[writeQuorumIn(setting) - 1];
    const open = new Map(
      copies.filter((copy) => isNewer(copy, finished)).map(({ version, value }) => [version, value]),
    );
    return [
      ...(finished ? [{ key, value: finished.value, isFinished: true }] : []),
      ...[...open.values()].map((value) => ({ key, value, isFinished: false })),
    ];
  });
}

/** A single writer asks nobody for the version, so it must know those of the start. */
export function impliedStorage(process: ProcessId, scenario: Scenario): Pick<Client, 'versions'> | undefined {
  const copies = scenario.options.singleWriter && scenario.clients.includes(process) ? copiesAtStart(scenario) : [];
  if (copies.length === 0) return undefined;
  return {
    versions: copies.reduceRight((all, { key, version }) => all.set(key, version), PersistentMap.empty<number>()),
  };
}

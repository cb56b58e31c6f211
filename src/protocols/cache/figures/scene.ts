/** The clients between the cache and the database, with the value that each of them has. */
import type { Card, ProcessState, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, clientCard, stateIn } from '../../toolkit.ts';
import { cacheIn, entryOf } from '../algorithm/cache-server.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { database, rowOf } from '../algorithm/database.ts';
import { type Entry, shown, type Value } from '../algorithm/messages.ts';
import { currentKey } from '../story/history.ts';

/** With this many clients, the load on the database is of interest. */
const HERD = 3;

export function scene(world: World, run: RunSoFar): Scene {
  const { clients } = run.scenario;
  const key = currentKey(run);
  const stored = stateIn(database, world, DATABASE);
  const actual = rowOf(stored, key);
  const rows: readonly Row[] = [
    { label: shown(key), cells: [{ text: shown(actual), color: 'green' }] },
    ...(clients.length >= HERD ? [{ label: 'reads served', value: stored?.queries }] : []),
  ];
  return {
    layout: { columns: [[CACHE], clients, [DATABASE]] },
    cards: cardsOf(world, (process) => {
      if (process.client) return personCard(process, run);
      if (process.id === DATABASE) return { role: '', tone: 'neutral', rows };
      return cacheCard(key, entryOf(cacheIn(world), key), actual);
    }),
  };
}

function cacheCard(key: string, entry: Entry, actual: Value): Card {
  const label = shown(key);
  if (entry.kind !== 'value') {
    const note = entry.kind === 'lease' ? `lease: only ${entry.holder} may set it` : undefined;
    return { role: '', tone: 'neutral', rows: [{ label, value: 'empty' }], note };
  }
  const isStale = entry.value !== actual;
  return {
    role: isStale ? 'out of date' : '',
    tone: isStale ? 'fault' : 'neutral',
    rows: [{ label, cells: [{ text: shown(entry.value), color: isStale ? 'fault' : 'green' }] }],
  };
}

function personCard(process: ProcessState, { trace }: RunSoFar): Card {
  const card = clientCard(process, trace, (operation) => {
    if (operation === undefined) return [];
    const { op, key, value = null, answer } = operation;
    if (op === 'write') return [{ label: answer ? 'wrote' : 'writes', value: shown(value) }];
    if (answer === undefined) return [{ label: 'wants', value: shown(key) }];
    return [{ label: 'got', value: shown(answer.result === null ? null : String(answer.result)) }];
  });
  return card.tone === 'fault' || process.snapshot.value === 'waiting' ? card : { ...card, role: '' };
}

/** A tape's figure. A program's state is unknown, so each node shows what its messages and answers reveal. */

import { countWhile } from '../../../core/base/count-while.ts';
import { abridged, count } from '../../../core/base/words.ts';
import type { Card, LegendEntry, Scene } from '../../../core/scene/scene.ts';
import type { World } from '../../../core/sim/world.ts';
import { isJsonList, stringifyExact } from '../exact-json.ts';
import { clientsOf, nodesOf } from '../settings.ts';
import type { TestOperation } from '../workloads/workload.ts';
import type { ElementPath } from './element.ts';
import type { Replayed } from './replayed.ts';

/** Of more clients, only those that a moment speaks of are drawn. */
const MAX_CLIENTS_SHOWN = 2;
/** Among more nodes there is room for colours only. */
const MAX_NODES_WITH_ROWS = 10;

export function sceneOf(run: Replayed, path: ElementPath | undefined, world: World): Scene {
  const { settings, services } = run.tape;
  const cards = world.processes.map(({ id, client }): [string, Card] => {
    if (client) return [id, { role: '', tone: 'neutral', idle: settings.concurrency > MAX_CLIENTS_SHOWN }];
    if (services.includes(id)) return [id, { role: 'service', tone: 'neutral' }];
    const rows = settings.nodeCount > MAX_NODES_WITH_ROWS ? [] : rowsOf(run, id, world);
    return [id, { role: '', rows, ...lookOf(run, path, id, world) }];
  });
  return { cards: Object.fromEntries(cards), crowd: { order: orderOf(run, path), legend: path && legendOf(path) } };
}

/** Keeps each side of a partition together, so that its wall is one line, and each client near its node. */
function orderOf({ tape: { settings, faults } }: Replayed, path: ElementPath | undefined): readonly string[] {
  const partition = faults
    .filter((fault) => fault.kind === 'partition')
    .find(({ until = Infinity }) => until > (path?.add.invokeAt ?? 0));
  const nodes = nodesOf(settings);
  const seats = [...new Set([...(partition?.groups.flat() ?? []), ...nodes])];
  const seatOf = (client: string) => seats.indexOf(`n${Number(client.slice(1)) % nodes.length}`);
  return [...seats, ...clientsOf(settings).toSorted((a, b) => seatOf(b) - seatOf(a))];
}

function rowsOf({ endedAt, eventOf, tape }: Replayed, node: string, { events }: World): Card['rows'] {
  const all = endedAt.get(node) ?? [];
  const ended = all.slice(
    0,
    countWhile(all, (one) => (eventOf.get(one) ?? 0) < events),
  );
  const succeeded = ended.filter(({ status }) => status === 'ok');
  if (!/broadcast|g-set|counter/.test(tape.settings.workload))
    return [{ label: 'succeeded', value: `${succeeded.length} of ${ended.length}` }];
  const read = succeeded.findLast(({ f }) => f === 'read');
  return [{ label: 'last read', value: read && readText(read) }];
}

function readText({ result }: TestOperation): string {
  return isJsonList(result) ? count(result.length, 'element') : abridged(stringifyExact(result), 12);
}

function lookOf(run: Replayed, path: ElementPath | undefined, node: string, { at, events }: World): Card {
  const { mistake, judgement, history, answerOf } = run;
  if (mistake?.node === node && at >= mistake.at) return { tone: 'fault', note: 'stops the test' };
  const rejected = judgement.verdict === 'violated' ? history[judgement.operations.at(-1) ?? -1] : undefined;
  if (rejected?.node === node && answerOf(rejected) < events)
    return { tone: 'fault', note: path?.lackingRead && `lacks element ${path.element}` };
  if (path === undefined) return { tone: 'following' };
  return { tone: (path.reached.get(node) ?? events) < events ? 'leading' : 'neutral' };
}

function legendOf({ element }: ElementPath): readonly LegendEntry[] {
  return [
    { label: `got element ${element}`, tone: 'leading' },
    { label: 'no sign of it', tone: 'neutral' },
  ];
}

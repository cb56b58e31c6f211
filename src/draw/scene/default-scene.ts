/** The scene that a protocol gets without writing one: a ring of cards made from what `describe` gives. */
import * as strings from '#strings/scene.ts';
import { type DataTree, lineOf, partsOf } from '../../core/base/data-tree.ts';
import { abridged } from '../../core/base/words.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { Card, Cell, Pointer, Row, Scene } from '../../core/scene/scene.ts';
import type { Fact, ProcessDescription } from '../../core/sim/protocol/presentation.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { ProcessState, World } from '../../core/sim/world.ts';
import { FONTS, fitted } from '../text.ts';
import { cardsOf, clientCard } from './parts.ts';

const ROWS = 4;
const WIDEST_VALUE = 110;
const LONGEST_CELL = 12;
/** More arrows than these from one card hide the messages. */
const POINTERS = 2;

export function defaultScene(protocol: Pick<ProtocolDefinition, 'describe'>, world: World, trace: Trace): Scene {
  return sceneOfFacts(world, trace, ({ snapshot }) => protocol.describe(snapshot));
}

/** Simple facts become values, collections become cells, and facts that name another process become pointers too. */
export function sceneOfFacts(
  world: World,
  trace: Trace,
  describe: (process: ProcessState) => ProcessDescription,
): Scene {
  const servers = world.processes.filter(({ client }) => !client);
  const pointersOf = (process: ProcessState): readonly Pointer[] =>
    describe(process)
      .facts.filter(
        ({ value, inside }) => inside?.kind !== 'list' && value !== process.id && trace.lanes.includes(value),
      )
      .slice(0, POINTERS)
      .map(({ name, value }) => ({ from: process.id, to: value, label: name }));
  return {
    cards: cardsOf(world, (process) => (process.client ? clientCard(process, trace) : cardOf(describe(process)))),
    pointers: servers.flatMap(pointersOf),
  };
}

/** `running` is the role of a process that has none. */
function cardOf(description: ProcessDescription): Card {
  return { ...(description.role === 'running' ? { role: '' } : {}), rows: rowsOf(description) };
}

function rowsOf({ facts, votes }: ProcessDescription): readonly Row[] {
  const rows = facts.filter(({ name }) => name !== 'role').map(rowOf);
  if (votes === undefined) return rows.slice(0, ROWS);
  return [...rows.slice(0, ROWS - 1), { label: strings.votes, count: votes.granted.length, of: votes.needed }];
}

function rowOf({ name: label, value, inside, stable }: Fact): Row {
  if (inside !== undefined && inside.kind !== 'value') return { label, cells: cellsOf(inside), stable };
  return { label, value: inside?.text === 'null' ? null : fitted(value, FONTS.value, WIDEST_VALUE), stable };
}

function cellsOf(tree: DataTree): readonly Cell[] {
  const hasKeys = tree.kind === 'object' || tree.kind === 'Map';
  return partsOf(tree).map(([key, item]): Cell => {
    const text = shortText(item);
    return { text: abridged(hasKeys ? `${key}=${text}` : text, LONGEST_CELL), color: text };
  });
}

/** A record inside a cell is shown by its values alone. */
function shortText(item: DataTree): string {
  return item.kind === 'object' ? item.entries.map(([, value]) => lineOf(value)).join(' ') : lineOf(item);
}

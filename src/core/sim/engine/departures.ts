/** Finds the decisions that a flaw or a changed rule has turned, by replaying the events before a moment. */

import type { ProcessId, Scenario } from '../../model/scenario.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { changesIn } from '../changes/rule-changes.ts';
import { changedRuleIds } from '../changes/rule-lines.ts';
import { MAX_LOOK_BACK } from '../define/reader.ts';
import type { Decision } from '../protocol/telling.ts';
import { decisionsAt } from './decisions.ts';
import type { Simulation } from './simulation.ts';

/** Events are replayed in blocks, each once. */
const BLOCK = 256;

interface Block {
  /** The first event that is not read yet. */
  next: EventId;
  readonly found: Set<Decision>;
}

const blocks = new WeakMap<Scenario, Map<number, Block>>();

/** The latest decision of this rule, up to the event's step, that the original rule would make otherwise. */
export function lastDeparture(
  run: Simulation,
  rule: string,
  event: EventId,
  process?: ProcessId,
): Decision | undefined {
  const { scenario, protocol } = run;
  if (changesIn(scenario, protocol)[rule] === undefined && !changedRuleIds(scenario).includes(rule)) return undefined;
  const isWanted = (one: Decision) =>
    one.rule.id === rule && one.event <= event && (process ?? one.process) === one.process;
  for (let first = event - (event % BLOCK); first >= 0 && event - first < MAX_LOOK_BACK; first -= BLOCK) {
    const found = departuresIn(run, first, Math.min(event, first + BLOCK - 1)).findLast(isWanted);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Those of the block that begins at `first`, at least up to the event `last`. */
function departuresIn(run: Simulation, first: EventId, last: EventId): readonly Decision[] {
  const known = blocks.get(run.scenario) ?? new Map<number, Block>();
  const block = known.get(first) ?? { next: first, found: new Set<Decision>() };
  blocks.set(run.scenario, known.set(first, block));
  for (; block.next <= last; block.next += 1)
    for (const decision of decisionsAt(run, block.next)) if (decision.departs) block.found.add(decision);
  return [...block.found];
}

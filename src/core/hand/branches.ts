/** The tree of moves. Each line of play is a whole scenario, and two lines branch where their moves first differ. */
import type { Scenario } from '../model/scenario.ts';
import { writtenOf } from '../sim/staging/written.ts';
import { type Hold, holdAt, movesIn, type Played } from './play.ts';

/** An alternative move that the user tried after the first `after` moves of the current line. */
export interface Branch {
  readonly after: number;
  readonly move: Played;
  /** The most recent line that contains this move. */
  readonly scenario: Scenario;
}

/** Finds where other lines of play diverge from `scenario`. `lines` is ordered from oldest to newest. */
export function branchesOf(scenario: Scenario, hold: Hold, lines: readonly Scenario[]): readonly Branch[] {
  const own = movesIn(scenario, hold).map(keyOf);
  const branches = new Map<string, Branch>();
  for (const line of lines) {
    const other = holdAt(line, hold.at);
    const moves = other?.at === hold.at ? movesIn(line, other) : [];
    const after = moves.findIndex((move, index) => keyOf(move) !== own[index]);
    const move = moves[after];
    if (move !== undefined) branches.set(keyOf(move), { after, move, scenario: line });
  }
  return [...branches.values()];
}

/** Adds a line and drops its prefixes. If a known line extends it, that line becomes the newest instead. */
export function withLine(lines: readonly Scenario[], scenario: Scenario): readonly Scenario[] {
  const own = pathOf(scenario);
  const longer = lines.findLast((line) => pathOf(line).startsWith(own) && pathOf(line) !== own);
  const latest = longer ?? scenario;
  return [...lines.filter((line) => line !== latest && !own.startsWith(pathOf(line))), latest];
}

function pathOf(scenario: Scenario): string {
  const holds = scenario.faults.filter((fault) => fault.kind === 'hold');
  return holds
    .flatMap((hold) => [`${hold.at}\n`, ...movesIn(scenario, hold).map((move) => `${keyOf(move)}\n`)])
    .join('');
}

/** Ignores `until`, because ending a fault is a separate move. */
function keyOf(move: Played): string {
  const written = 'fault' in move ? [move.phase, writtenOf(move.fault)] : [writtenOf(move.request)];
  return JSON.stringify([move.at, ...written], (key, value) => (key === 'until' ? undefined : value));
}

/** Edits in a presentation and things to try go to a copy of the run, so what was prepared keeps its record. */
import { copyOf } from '#strings/notices.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { MAX_TITLE_LENGTH } from '../core/scenario/limits.ts';
import { isWrittenAlike } from '../core/sim/as-written.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import { originOf, renamed } from '../story/origin.ts';
import { listedTitle } from '../story/title.ts';
import { type Lineage, newLineage, rootOf } from './lineage.ts';

export interface CopyState {
  readonly lineage: Lineage;
  readonly isPresenting: boolean;
  /** The copy that takes the next such edit too. Any other edit, or a new title, may be preparation, so it ends that. */
  readonly openCopy: Lineage | undefined;
}

interface Run {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
}

/** The lineage that takes the edit from `before` to `after`, and the scenario under the title that it has there. */
export function placeEdit(
  state: CopyState,
  before: Run,
  after: Scenario,
  isTry: boolean,
): Omit<CopyState, 'isPresenting'> & { readonly scenario: Scenario } {
  const { lineage, openCopy, isPresenting } = state;
  if (!changesRun(before.scenario, after))
    return { lineage, openCopy: before.scenario.title === after.title ? openCopy : undefined, scenario: after };
  if (!isTry && !isPresenting) return { lineage, openCopy: undefined, scenario: after };
  if (lineage === openCopy) return { lineage, openCopy, scenario: after };
  const title = titleOfCopy(before, lineage);
  const copy = newLineage({ of: rootOf(lineage), title });
  const scenario = title === undefined ? after : renamed({ ...before, scenario: after }, title);
  return { lineage: copy, openCopy: copy, scenario };
}

/** Pen strokes, notes and names stay with the run that they were made on. */
function changesRun(before: Scenario, after: Scenario): boolean {
  const unnamed = ({ names: _, origin: __, ...scenario }: Scenario) => ({ ...scenario, title: '' });
  return !isWrittenAlike(unnamed(before), unnamed(after));
}

/** undefined: the title stays. An edited gallery run already says where it came from. */
function titleOfCopy(run: Run, { copy }: Lineage): string | undefined {
  const { scenario, protocol } = run;
  if (scenario.title === copy?.title) return copy.title;
  const { gallery, isEdited } = originOf(run);
  if (gallery !== undefined && !isEdited && scenario.origin === undefined) return undefined;
  return copyOf(listedTitle(scenario, protocol)).slice(0, MAX_TITLE_LENGTH);
}

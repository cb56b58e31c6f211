/** Tries, and edits during a presentation, go to a copy of the run, so that the saved original is not overwritten. */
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
  /**
   * The copy that further tries and presentation edits go to. Any other edit or a new title clears it, because the user
   * may then be preparing the run and want to keep it.
   */
  readonly openCopy: Lineage | undefined;
}

interface Run {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
}

/**
 * Decides whether an edit goes to the current lineage or to a copy. Returns that lineage and `after`, which a new copy
 * may give a new title.
 */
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

/** Whether the edit changes the run itself. Pen strokes, notes and names do not, so they never cause a copy. */
function changesRun(before: Scenario, after: Scenario): boolean {
  const unnamed = ({ names: _, origin: __, ...scenario }: Scenario) => ({ ...scenario, title: '' });
  return !isWrittenAlike(unnamed(before), unnamed(after));
}

/** The title for a new copy. undefined keeps the title, for a gallery run, which shows its origin once it is edited. */
function titleOfCopy(run: Run, { copy }: Lineage): string | undefined {
  const { scenario, protocol } = run;
  if (scenario.title === copy?.title) return copy.title;
  const { gallery, isEdited } = originOf(run);
  if (gallery !== undefined && !isEdited && scenario.origin === undefined) return undefined;
  return copyOf(listedTitle(scenario, protocol)).slice(0, MAX_TITLE_LENGTH);
}

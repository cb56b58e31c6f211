/** The button that undoes all changes to a run outside the workbench. */

import { RotateCcw } from 'lucide-react';
import { useState } from 'react';
import * as strings from '#strings/pages.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import { begin } from '../../../core/sim/engine/simulation.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { Button } from '../../base/controls/button.tsx';
import { startOver } from '../../document/saving/start-over.ts';
import { session, useScenario, useSession } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';

interface UndoChangesProps {
  /** The run to return to. By default edits made before it mounted stay, because a teacher may have prepared the run. */
  readonly to?: Subject | undefined;
}

/** Keeps all marks. */
export function UndoChanges({ to }: UndoChangesProps) {
  return <SinceMount key={useSession((state) => state.opening)} to={to} />;
}

function SinceMount({ to }: UndoChangesProps) {
  const [original] = useState(() => {
    const { simulation } = session.getState();
    return to === undefined || isWrittenAlike(to.scenario, simulation.scenario)
      ? simulation
      : begin(to.scenario, to.protocol);
  });
  const [prepared] = useState(() => (to === undefined ? session.getState().lineage : undefined));
  const isChanged = !isWrittenAlike(useScenario(), original.scenario);
  const restore = () => {
    closePopover();
    session.select(undefined);
    startOver(original, prepared === session.getState().lineage ? undefined : prepared);
  };
  return isChanged ? <UndoButton onClick={restore} /> : null;
}

export function UndoButton({ onClick }: { readonly onClick: () => void }) {
  return (
    <Button title={strings.undoMyChanges} data-undo onClick={onClick}>
      <RotateCcw size={14} aria-hidden="true" />
      {strings.undoMyChanges}
    </Button>
  );
}

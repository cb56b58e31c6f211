/** The button that undoes all changes to a run outside the workbench. */

import { RotateCcw } from 'lucide-react';
import { useState } from 'react';
import * as strings from '#strings/pages.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import { rewind } from '../../../core/sim/engine/simulation.ts';
import { without } from '../../../core/sim/staging/lines.ts';
import controls from '../../../views/ui/controls.module.css';
import { session, useScenario, useSession } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';

/** Keeps edits made before it mounted, because a teacher may have prepared the run, and keeps all marks. */
export function UndoChanges() {
  return <SinceMount key={useSession((state) => state.opening)} />;
}

function SinceMount() {
  const [original] = useState(() => session.getState().simulation);
  const [lineage] = useState(() => session.getState().lineage);
  const isChanged = !isWrittenAlike(useScenario(), original.scenario);
  const restore = () => {
    closePopover();
    session.select(undefined);
    const { marks } = session.getState().simulation.scenario;
    const [restored] = rewind(original, { ...without(original.scenario, 'marks'), ...(marks && { marks }) });
    session.revise(marks === original.scenario.marks ? original : restored, strings.undoMyChanges, lineage);
  };
  return isChanged ? <UndoButton onClick={restore} /> : null;
}

export function UndoButton({ onClick }: { readonly onClick: () => void }) {
  return (
    <button type="button" className={controls.button} onClick={onClick}>
      <RotateCcw size={14} aria-hidden="true" />
      {strings.undoMyChanges}
    </button>
  );
}

/** The button that undoes all changes to a run outside the workbench. */
import { RotateCcw } from 'lucide-react';
import { useState } from 'react';
import * as strings from '#strings/pages.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import controls from '../../../views/ui/controls.module.css';
import { session, useSession } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';

/** Keeps edits made before it mounted, because a teacher may have prepared the run. */
export function UndoChanges() {
  return <SinceMount key={useSession((state) => state.opening)} />;
}

function SinceMount() {
  const [original] = useState(() => session.getState().simulation);
  const [lineage] = useState(() => session.getState().lineage);
  const isChanged = useSession(
    ({ simulation, dragBase }) => !isSameScenario((dragBase ?? simulation).scenario, original.scenario),
  );
  const restore = () => {
    closePopover();
    session.select(undefined);
    session.revise(original, strings.undoMyChanges, lineage);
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

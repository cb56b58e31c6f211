/** The buttons that mark a pressed process, message or event. */

import * as strings from '#strings/marks.ts';
import { findSend } from '../../../core/model/trace/find-send.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { MarkTarget } from '../../../story/marks/placed-marks.ts';
import controls from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import { useCanMark } from '../../document/open/marking.ts';
import { session, useSimulation } from '../../document/session/session.ts';
import { closePopover, type PopoverTarget, retargetPopover } from '../../document/session/ui.ts';
import { currentMoment, setShown } from './mark-actions.ts';

export function MarkButtons({ target }: { readonly target: PopoverTarget }) {
  const { trace } = useSimulation();
  const on = markTargetOf(trace, target);
  if (!useCanMark() || on === undefined) return null;
  const at = typeof on === 'number' ? trace.at(on) : 0;
  const addNote = () => {
    session.pause(Math.max(session.getState().cursor, at));
    retargetPopover({ kind: 'moment', about: on });
  };
  const hide = () => {
    closePopover();
    setShown(currentMoment(), [on], false);
    session.tell(strings.howToBringBack);
  };
  return (
    <div className={controls.row}>
      <Button look="plain" onClick={addNote}>
        {target.kind === 'event' ? strings.addNoteOrName : strings.addNote}
      </Button>
      {target.kind !== 'event' && at <= (currentMoment()?.at ?? 0) && (
        <Button look="plain" onClick={hide}>
          {strings.hide}
        </Button>
      )}
    </div>
  );
}

function markTargetOf(trace: Trace, target: PopoverTarget): MarkTarget | undefined {
  if (target.kind === 'process') return target.process;
  if (target.kind === 'message') return findSend(trace, target.message);
  return target.kind === 'event' && target.event < trace.length ? target.event : undefined;
}

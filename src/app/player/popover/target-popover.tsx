/** The popover beside the process, link, message, fault or event that was pressed. */

import { Popover } from 'radix-ui';
import { type ReactNode, useMemo } from 'react';
import * as strings from '#strings/popover.ts';
import type { Anchor } from '../../../views/intents.ts';
import controls from '../../../views/ui/controls.module.css';
import { useSession } from '../../document/session/session.ts';
import { closePopover, type PopoverTarget, useUi } from '../../document/session/ui.ts';
import { EffectOfFault } from '../effects/effect-list.tsx';
import { ProcessWait } from '../effects/process-wait.tsx';
import { MarkButtons } from '../marks/mark-buttons.tsx';
import { MomentEditor } from '../marks/moment-editor.tsx';
import { AddFault } from './add-fault.tsx';
import { CastControls } from './cast-controls.tsx';
import { DeleteStroke } from './delete-stroke.tsx';
import { EventControls } from './event-controls.tsx';
import { FaultControls } from './fault-controls.tsx';
import { LinkControls, MessageControls } from './link-controls.tsx';
import { ProcessControls } from './process-controls.tsx';
import { RequestControls } from './request-controls.tsx';
import { SplitControls } from './split-controls.tsx';
import styles from './target-popover.module.css';

/** To the window's edges, px. */
const MARGIN = 8;
/** With less room above Play, as in a small frame, a popover needs the whole window, px. */
const LEAST_ROOM = 400;
/** The room that a large popover needs, with its margins, px. */
const ROOM = { width: 396, height: 540 };

/** `forServer`: more controls for a pressed server. */
export function TargetPopover({ forServer }: { readonly forServer: ReactNode }) {
  const popover = useUi((state) => state.popover);
  const anchor = useMemo(() => {
    const { x = 0, y = 0, width = 0, height = 0 } = popover?.anchor ?? {};
    return { current: { getBoundingClientRect: () => new DOMRect(x, y, width, height) } };
  }, [popover]);
  // Radix would give the focus back to its trigger, and there is none.
  const opener = useMemo(
    () => popover && document.querySelector<HTMLElement | SVGElement>(':focus-visible'),
    [popover],
  );
  if (popover === undefined) return null;
  return (
    <Popover.Root key={keyOf(popover.target)} open onOpenChange={(open) => !open && closePopover()}>
      <Popover.Anchor virtualRef={anchor} />
      <Popover.Portal>
        <Popover.Content
          className={styles.popover}
          {...placeOf(popover.anchor)}
          sideOffset={8}
          collisionPadding={{ top: MARGIN, left: MARGIN, right: MARGIN, bottom: MARGIN + roomForPlay(popover.anchor) }}
          aria-label={nameOf(popover.target)}
          onCloseAutoFocus={() => document.activeElement === document.body && opener?.focus()}
          onFocusOutside={(event) => event.preventDefault()}
        >
          <Controls forServer={forServer} target={popover.target} />
          {popover.target.kind === 'process' && <ProcessWait process={popover.target.process} />}
          {popover.target.kind === 'fault' && <EffectOfFault index={popover.target.fault} />}
          {(popover.target.kind === 'event' || popover.target.kind === 'message') && (
            <DeleteStroke target={popover.target} />
          )}
          <MarkButtons target={popover.target} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

/** In the middle of a low window there is too little room above and below. Beside its target it has the whole height. */
function placeOf(anchor: Anchor): Pick<Popover.PopoverContentProps, 'side' | 'align'> {
  const { x, y, width, height } = anchor;
  if (y >= ROOM.height) return { side: 'top' };
  if (innerHeight - roomForPlay(anchor) - y - height >= ROOM.height) return { side: 'bottom' };
  if (innerWidth - x - width >= ROOM.width) return { side: 'right', align: 'start' };
  return x >= ROOM.width ? { side: 'left', align: 'start' } : { side: 'bottom' };
}

/** The height at the bottom of the window that stays free, so that a paused run can be played. */
function roomForPlay({ y }: Anchor): number {
  const top = document.querySelector('[data-play]')?.getBoundingClientRect().top ?? 0;
  return top > Math.max(y, LEAST_ROOM) ? Math.max(0, innerHeight - top) : 0;
}

function Controls({ target, forServer }: { readonly target: PopoverTarget; readonly forServer: ReactNode }) {
  const readOnly = useSession(({ recording }) => recording?.readOnly);
  if (readOnly !== undefined && target.kind !== 'message' && target.kind !== 'event')
    return <p className={controls.hint}>{readOnly}</p>;
  switch (target.kind) {
    case 'process':
      return <ProcessControls forServer={forServer} process={target.process} />;
    case 'link':
      return <LinkControls from={target.from} to={target.to} />;
    case 'message':
      return <MessageControls message={target.message} />;
    case 'fault':
      return <FaultControls index={target.fault} />;
    case 'add-fault':
      return <AddFault at={target.at} />;
    case 'moment':
      return <MomentEditor about={target.about} />;
    case 'cast':
      return <CastControls />;
    case 'split':
      return <SplitControls />;
    case 'request':
      return <RequestControls />;
    case 'event':
      return <EventControls event={target.event} other={target.other} />;
  }
}

function keyOf(target: PopoverTarget): string {
  return JSON.stringify(target);
}

function nameOf(target: PopoverTarget): string {
  switch (target.kind) {
    case 'process':
      return strings.controlsOf(target.process);
    case 'link':
      return strings.controlsOfTheLink(target.from, target.to);
    case 'message':
      return strings.controlsOfMessage(target.message);
    case 'fault':
      return strings.controlsOfAFault;
    case 'add-fault':
      return strings.addAFault;
    case 'moment':
      return strings.yourMarks;
    case 'cast':
      return strings.addOrRemoveProcesses;
    case 'split':
      return strings.splitTheNetwork;
    case 'request':
      return strings.sendARequest;
    case 'event':
      return strings.anEvent;
  }
}

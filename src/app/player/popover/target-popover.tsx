/** What a press opens: a row of actions beside the pressed thing, or a panel that keeps clear of the picture. */

import { X } from 'lucide-react';
import { Popover } from 'radix-ui';
import { type ReactNode, useMemo, useState } from 'react';
import { diagram } from '#strings/figure-titles.ts';
import * as strings from '#strings/popover.ts';
import { close } from '#strings/shell.ts';
import type { Anchor } from '../../../views/intents.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { session, useSession } from '../../document/session/session.ts';
import { holdsTime } from '../../document/session/shown-player.ts';
import { closePopover, type OpenPopover, type PopoverTarget, useUi } from '../../document/session/ui.ts';
import { DiagramMenu } from '../diagram/lazy-parts.ts';
import { MomentEditor } from '../marks/moment-editor.tsx';
import { AddFault } from './add-fault.tsx';
import { CastControls } from './cast-controls.tsx';
import { EventPanel, EventRow } from './event-controls.tsx';
import { FaultPanel, FaultRow } from './fault-controls.tsx';
import { LinkPanel, LinkRow } from './link-controls.tsx';
import { MessagePanel, MessageRow } from './message-controls.tsx';
import { ClockPanel, ProcessPanel, ProcessRow } from './process-controls.tsx';
import styles from './target-popover.module.css';
import { type Shape, usePlace } from './use-place.ts';
import { WorkloadRow } from './workload-controls.tsx';

/** `forServer`: more controls for a pressed server. */
export function TargetPopover({ forServer }: { readonly forServer: ReactNode }) {
  const popover = useUi((state) => state.popover);
  // Radix would give the focus back to its trigger, and there is none. A panel has the anchor of its row.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each press has a new anchor
  const opener = useMemo(() => document.querySelector<HTMLElement | SVGElement>(':focus-visible'), [popover?.anchor]);
  if (popover === undefined) return null;
  const { target, panel } = popover;
  const row = panel === undefined && rowOf(target);
  const shape = row ? 'row' : target.kind === 'diagram' ? 'editor' : 'panel';
  return (
    <Placed key={`${keyOf(target)} ${panel}`} {...popover} shape={shape} opener={opener}>
      {row || <Controls {...popover} forServer={forServer} />}
    </Placed>
  );
}

interface PlacedProps extends OpenPopover {
  readonly shape: Shape;
  readonly opener: HTMLElement | SVGElement | null;
  readonly children: ReactNode;
}

/** A row's reasons go below it if it is closer than this to the window's top, px. */
const ROOM_FOR_REASONS = 90;

function Placed({ target, anchor, shape, opener, children }: PlacedProps) {
  const [content, setContent] = useState<HTMLElement | null>(null);
  const place = usePlace(content, shape, target, anchor);
  const { x, y, width, height } = place ?? anchor;
  const corner = useMemo(() => ({ current: { getBoundingClientRect: () => new DOMRect(x, y) } }), [x, y]);
  const body = (
    <div ref={setContent} className={shape === 'row' ? undefined : styles.content}>
      {children}
    </div>
  );
  return (
    <Popover.Root open onOpenChange={(open) => !open && closePopover()}>
      <Popover.Anchor virtualRef={corner} />
      <Popover.Portal>
        <Popover.Content
          className={classes(styles.popover, shape === 'editor' && styles.editor, shape === 'panel' && styles.panel)}
          style={place && { row: {}, editor: { maxHeight: height }, panel: { width, height } }[shape]}
          align="start"
          avoidCollisions={false}
          aria-label={nameOf(target)}
          data-is-above={y > ROOM_FOR_REASONS && (y < anchor.y || y > innerHeight - 2 * ROOM_FOR_REASONS)}
          onOpenAutoFocus={(event) => shape === 'panel' && target.kind === 'fault' && spareTheKeyboard(event)}
          onCloseAutoFocus={() => document.activeElement === document.body && opener?.focus()}
          onPointerDownOutside={(event) => isOnPlay(event) && holdsTime(useUi.getState()) && event.preventDefault()}
          onFocusOutside={(event) => event.preventDefault()}
          onEscapeKeyDown={(event) =>
            document.activeElement?.matches('[data-handles-escape]') && event.preventDefault()
          }
        >
          {shape === 'panel' ? <PanelFrame>{body}</PanelFrame> : body}
          {shape === 'row' && place && <Stem row={place} to={anchor} />}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

/** The Play button closes the menu itself. If the menu closed first, the button would turn into Pause. */
function isOnPlay({ target }: Event): boolean {
  return target instanceof Element && target.closest('[data-play]') !== null;
}

/** A row that is no further than this from what was pressed needs no stem, px. */
const NEAR = 20;

/** Ties a row to what was pressed, when it has moved away to leave other processes free. */
function Stem({ row, to }: { readonly row: Anchor; readonly to: Anchor }) {
  const left = to.x + to.width / 2 - row.x;
  const isAbove = row.y < to.y;
  const height = isAbove ? to.y - row.y - row.height : row.y - to.y - to.height;
  if (height <= NEAR || left < 0 || left > row.width) return null;
  return <span className={styles.stem} style={{ left, height, [isAbove ? 'top' : 'bottom']: '100%' }} />;
}

/** The focus in a field would open a phone's keyboard over the panel. */
function spareTheKeyboard(event: Event): void {
  if (!matchMedia('(pointer: coarse)').matches || !(event.target instanceof HTMLElement)) return;
  event.preventDefault();
  event.target.focus();
}

/** The close button comes last, so that the focus starts in the content. */
function PanelFrame({ children }: { readonly children: ReactNode }) {
  const isPlaying = useSession((state) => state.playing);
  const isWaiting = useUi(holdsTime);
  return (
    <>
      <div className={styles.scroller}>{children}</div>
      {isPlaying && isWaiting && <p className={styles.waits}>{strings.playsOnWhenClosed}</p>}
      <Popover.Close
        className={classes(controls.button, controls.plain, controls.icon, styles.close)}
        aria-label={close}
      >
        <X size={16} aria-hidden="true" />
      </Popover.Close>
    </>
  );
}

/** undefined: the target's panel opens at once. */
function rowOf(target: PopoverTarget): ReactNode {
  if (session.getState().recording?.readOnly !== undefined && target.kind !== 'event') return undefined;
  switch (target.kind) {
    case 'process':
      return isDrivenByPrompts() ? undefined : <ProcessRow process={target.process} />;
    case 'link':
      return <LinkRow from={target.from} to={target.to} />;
    case 'message':
      return <MessageRow message={target.message} />;
    case 'fault':
      return <FaultRow index={target.fault} />;
    case 'workload':
      return <WorkloadRow entry={target.entry} />;
    case 'event':
      return <EventRow event={target.event} />;
    default:
      return undefined;
  }
}

/** A run about logical clocks is made of prompts such as "Send to S2", and a row has no room for them. */
function isDrivenByPrompts(): boolean {
  const { logicalClock, prompts } = session.getState().simulation.protocol;
  return logicalClock !== undefined && prompts !== undefined;
}

function Controls({ target, panel, forServer }: OpenPopover & { readonly forServer: ReactNode }) {
  const readOnly = useSession(({ recording }) => recording?.readOnly);
  const heading = target.kind !== 'diagram' && <h2>{nameOf(target)}</h2>;
  if (readOnly !== undefined && target.kind !== 'message' && target.kind !== 'event')
    return (
      <>
        {heading}
        <p className={controls.hint}>{readOnly}</p>
      </>
    );
  switch (target.kind) {
    case 'process':
      if (panel === 'clock') return <ClockPanel process={target.process} />;
      return <ProcessPanel forServer={forServer} process={target.process} hadRow={!isDrivenByPrompts()} />;
    case 'link':
      return <LinkPanel from={target.from} to={target.to} />;
    case 'message':
      return <MessagePanel target={target} />;
    case 'fault':
      return <FaultPanel index={target.fault} />;
    case 'workload':
      return null;
    case 'add-fault':
      return <AddFault at={target.at} />;
    case 'moment':
      return (
        <>
          {heading}
          <MomentEditor about={target.about} />
        </>
      );
    case 'diagram':
      return <DiagramMenu part={target.part} />;
    case 'cast':
      return <CastControls />;
    case 'event':
      return <EventPanel target={target} />;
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
    case 'workload':
      return strings.controlsOfARequest;
    case 'add-fault':
      return strings.addAFault;
    case 'moment':
      return strings.yourMarks;
    case 'diagram':
      return diagram;
    case 'cast':
      return strings.addOrRemoveProcesses;
    case 'event':
      return strings.anEvent;
  }
}

/** The popover beside the process, link, message, fault or event that was pressed. */

import { Popover } from 'radix-ui';
import { type ReactNode, useMemo, useState } from 'react';
import { wholeAnswer } from '#strings/answer.ts';
import { diagram } from '#strings/figure-titles.ts';
import * as strings from '#strings/popover.ts';
import type { Anchor } from '../../../views/intents.ts';
import controls from '../../../views/ui/controls.module.css';
import { useSession } from '../../document/session/session.ts';
import { closePopover, type PopoverTarget, useUi } from '../../document/session/ui.ts';
import { DiagramMenu } from '../diagram/lazy-parts.ts';
import { WholeAnswer } from '../effects/answer.tsx';
import { MomentEditor } from '../marks/moment-editor.tsx';
import { AddFault } from './add-fault.tsx';
import { CastControls } from './cast-controls.tsx';
import { EventControls } from './event-controls.tsx';
import { FaultControls } from './fault-controls.tsx';
import { LinkControls } from './link-controls.tsx';
import { MessageControls } from './message-controls.tsx';
import { ProcessControls } from './process-controls.tsx';
import { SplitControls } from './split-controls.tsx';
import styles from './target-popover.module.css';
import { usePlace } from './use-place.ts';
import { WorkloadControls } from './workload-controls.tsx';

/** `forServer`: more controls for a pressed server. */
export function TargetPopover({ forServer }: { readonly forServer: ReactNode }) {
  const popover = useUi((state) => state.popover);
  return popover && <Menu key={keyOf(popover.target)} {...popover} forServer={forServer} />;
}

interface MenuProps {
  readonly target: PopoverTarget;
  readonly anchor: Anchor;
  readonly forServer: ReactNode;
}

function Menu({ target, anchor, forServer }: MenuProps) {
  const [content, setContent] = useState<HTMLElement | null>(null);
  const place = usePlace(content, target, anchor);
  const { x, y } = place ?? anchor;
  const corner = useMemo(() => ({ current: { getBoundingClientRect: () => new DOMRect(x, y) } }), [x, y]);
  // Radix would give the focus back to its trigger, and there is none.
  const [opener] = useState(() => document.querySelector<HTMLElement | SVGElement>(':focus-visible'));
  return (
    <Popover.Root open onOpenChange={(open) => !open && closePopover()}>
      <Popover.Anchor virtualRef={corner} />
      <Popover.Portal>
        <Popover.Content
          className={styles.popover}
          style={{ maxHeight: place?.height }}
          align="start"
          avoidCollisions={false}
          aria-label={nameOf(target)}
          onCloseAutoFocus={() => document.activeElement === document.body && opener?.focus()}
          onFocusOutside={(event) => event.preventDefault()}
          onEscapeKeyDown={(event) =>
            document.activeElement?.matches('[data-handles-escape]') && event.preventDefault()
          }
        >
          <div ref={setContent} className={styles.content}>
            <Controls forServer={forServer} target={target} />
          </div>
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

function Controls({ target, forServer }: Omit<MenuProps, 'anchor'>) {
  const readOnly = useSession(({ recording }) => recording?.readOnly);
  if (readOnly !== undefined && target.kind !== 'message' && target.kind !== 'event')
    return <p className={controls.hint}>{readOnly}</p>;
  switch (target.kind) {
    case 'process':
      return <ProcessControls forServer={forServer} process={target.process} />;
    case 'link':
      return <LinkControls from={target.from} to={target.to} />;
    case 'message':
      return <MessageControls target={target} />;
    case 'fault':
      return <FaultControls index={target.fault} />;
    case 'workload':
      return <WorkloadControls entry={target.entry} />;
    case 'add-fault':
      return <AddFault at={target.at} />;
    case 'moment':
      return <MomentEditor about={target.about} />;
    case 'diagram':
      return <DiagramMenu part={target.part} />;
    case 'cast':
      return <CastControls />;
    case 'answer':
      return <WholeAnswer />;
    case 'split':
      return <SplitControls />;
    case 'event':
      return <EventControls target={target} />;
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
    case 'answer':
      return wholeAnswer;
    case 'split':
      return strings.splitTheNetwork;
    case 'event':
      return strings.anEvent;
  }
}

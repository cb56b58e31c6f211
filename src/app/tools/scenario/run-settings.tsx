/** The strip's menu: jumps to the start and the end, speed, zoom, message labels and the system model. */

import { ChevronFirst, ChevronLast, ZoomIn, ZoomOut } from 'lucide-react';
import { Popover } from 'radix-ui';
import { messageTypes } from '#strings/commands.ts';
import * as strings from '#strings/workbench.ts';
import { switchLabels } from '../../../store/name-edits.ts';
import { isCatchingUp } from '../../../store/session/state.ts';
import { SPEEDS } from '../../../store/speeds.ts';
import controls from '../../../views/ui/controls.module.css';
import { Button, IconButton } from '../../base/controls/button.tsx';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import menu from '../../base/controls/menu.module.css';
import type { MenuProps } from '../../base/controls/menu-button.tsx';
import { SpeedSlider, speedText } from '../../base/controls/speed-slider.tsx';
import { session, useCursor, useSession, useSimulation, useWithPlayhead } from '../../document/session/session.ts';
import { zoomBy } from '../../document/session/time-window.ts';
import { ModelMenu } from './model-menu.tsx';
import styles from './run-settings.module.css';

export function RunSettings({ opener, onClose }: MenuProps) {
  return (
    <Popover.Root open onOpenChange={onClose}>
      <Popover.Anchor className={menu.anchor} />
      <Popover.Portal>
        <Popover.Content
          className={styles.settings}
          side="top"
          align="start"
          sideOffset={8}
          collisionPadding={8}
          aria-label={strings.settings}
          onInteractOutside={(event) => {
            if (event.target instanceof Node && opener.current?.contains(event.target)) event.preventDefault();
          }}
          onCloseAutoFocus={() => document.activeElement === document.body && opener.current?.focus()}
        >
          <Steps />
          <Speed />
          <MessageTypes />
          <ModelMenu />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

function Steps() {
  return (
    <div className={styles.group}>
      <IconButton Icon={ChevronFirst} size={18} name={strings.toTheStart} onClick={() => session.seek(0)} />
      <IconButton Icon={ChevronLast} size={18} name={strings.toTheEnd} onClick={session.showEnd} />
      <EventCount />
    </div>
  );
}

function EventCount() {
  const cursor = useCursor();
  const { trace, status } = useSimulation();
  const steppedTo = useSession((state) => state.steppedTo);
  // Whole seconds, because the exact value changes in every frame.
  const computed = useWithPlayhead((state) =>
    isCatchingUp(state) ? Math.max(0, Math.floor(state.simulation.reached / 1_000_000)) : undefined,
  );
  return (
    <span className={styles.count}>
      {computed === undefined
        ? strings.eventOf(steppedTo === undefined ? trace.countAt(cursor) : steppedTo + 1, trace.length, status)
        : strings.computingOfS(computed, Math.ceil(cursor / 1_000_000))}
    </span>
  );
}

/** The speed slider, and the switch between adaptive and constant speed. */
function Speed() {
  const speed = useSession((state) => state.speed);
  const follows = useSession((state) => state.follows);
  const text = speedText(follows ? speed / SPEEDS.usual : speed);
  return (
    <div className={styles.group}>
      <Button
        aria-pressed={follows}
        title={follows ? strings.followsEventsHint : strings.constantSpeedHint}
        onClick={() => session.follow(!follows)}
      >
        {follows ? strings.followsEvents : strings.constantSpeed}
      </Button>
      <SpeedSlider speed={speed} text={text} onSpeed={session.setSpeed} />
      <span className={`${controls.value} ${styles.speedText}`}>{text}</span>
      <Zoom />
    </div>
  );
}

function MessageTypes() {
  const isOn = useSession(({ simulation }) => simulation.scenario.labels !== undefined);
  return (
    <Checkbox className={controls.row} checked={isOn} onChange={() => switchLabels(session, messageTypes)}>
      {messageTypes}
    </Checkbox>
  );
}

function Zoom() {
  return (
    <div className={`${styles.group} ${styles.zoom}`}>
      <IconButton Icon={ZoomOut} size={16} name={strings.zoomOut} onClick={() => zoomBy(1 / 0.6)} />
      <IconButton Icon={ZoomIn} size={16} name={strings.zoomIn} onClick={() => zoomBy(0.6)} />
    </div>
  );
}

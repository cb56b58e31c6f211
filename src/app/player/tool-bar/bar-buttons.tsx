/** The buttons of the bar of tools. They read no store, so that the build can put them into `index.html` too. */

import {
  ChevronUp,
  Clock,
  Crown,
  Ellipsis,
  Eye,
  HeartPulse,
  type LucideIcon,
  Pencil,
  Play,
  Scissors,
  Snowflake,
  Unlink,
  Zap,
} from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import * as strings from '#strings/tool-bar.ts';
import { actions as topicActions } from '#strings/topic-controls.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { ControlAction } from '../../../core/sim/protocol/controls.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import { titleOfAction } from '../controls/controls-of.ts';
import type { FaultTool } from '../offers/tool-offers.ts';
import styles from './tool-bar.module.css';

/** Two tools have a longer accessible `label`, because *Pause* alone is the name of the playback button. */
const TOOLS: readonly { readonly tool: FaultTool; readonly Icon: LucideIcon; readonly label?: string }[] = [
  { tool: 'crash', Icon: Zap, label: strings.crashAProcess },
  { tool: 'pause', Icon: Snowflake, label: strings.pauseAProcess },
  { tool: 'cut', Icon: Unlink },
  { tool: 'skew', Icon: Clock },
  { tool: 'partition', Icon: Scissors },
];

/** If the titles together have more characters than this, their icons do not fit on a laptop screen. */
const MAX_TITLES_LENGTH_WITH_ICONS = 30;

export function Bar({ actions, children, ...bar }: ComponentProps<'fieldset'> & { readonly actions: ReactNode }) {
  return (
    <fieldset {...bar} className={styles.bar} aria-label={strings.tools}>
      <div className={styles.actions}>{actions}</div>
      {children}
    </fieldset>
  );
}

interface ActionButtonsProps {
  readonly run: Pick<Simulation, 'scenario' | 'protocol'>;
  readonly actions: readonly ControlAction[];
  readonly onPress?: (action: ControlAction) => void;
}

/** The topic's actions, which each protocol declares itself. */
export function ActionButtons({ run, actions, onPress }: ActionButtonsProps) {
  const isLong = actions.map((action) => titleOfAction(run, action)).join('').length > MAX_TITLES_LENGTH_WITH_ICONS;
  return (
    <fieldset className={styles.topic} aria-label={topicActions} data-long={isLong}>
      {actions.map((action, place) => {
        const Icon = iconOf(action);
        return (
          <button
            // biome-ignore lint/suspicious/noArrayIndexKey: actions are identified by position
            key={place}
            type="button"
            lang={action.title === undefined ? undefined : langOf(`protocol:${run.protocol.id}`)}
            // Drop the focus after a click, so that Space pauses the run instead of repeating the action.
            onPointerUp={({ currentTarget }) => currentTarget.blur()}
            // A double click is one press.
            onClick={({ detail }) => (detail === 0 || detail % 2 === 1) && onPress?.(action)}
          >
            <Icon size={16} aria-hidden="true" />
            {titleOfAction(run, action)}
          </button>
        );
      })}
    </fieldset>
  );
}

function iconOf(action: ControlAction): LucideIcon {
  if ('fault' in action) return action.fault === 'crash leader' ? Crown : Play;
  return typeof action.request === 'string' && /\bread\b/.test(action.request) ? Eye : Pencil;
}

export function RequestButton({ isOpen, onPress }: { readonly isOpen: boolean; readonly onPress?: () => void }) {
  return (
    <button
      type="button"
      className={styles.more}
      aria-label={strings.chooseRequest}
      title={strings.chooseRequest}
      aria-expanded={isOpen}
      onClick={onPress}
    >
      <ChevronUp size={16} aria-hidden="true" />
    </button>
  );
}

interface FaultButtonsProps {
  readonly armed?: FaultTool | 'request' | undefined;
  readonly onPress?: (tool: FaultTool) => void;
  readonly onOther?: (button: HTMLElement) => void;
  readonly onHeal?: () => void;
}

export function FaultButtons({ armed, onPress, onOther, onHeal }: FaultButtonsProps) {
  return (
    <div className={styles.faults}>
      {TOOLS.map(({ tool, Icon, label }) => (
        <button
          key={tool}
          type="button"
          aria-label={label}
          aria-expanded={tool === armed}
          onClick={() => onPress?.(tool)}
        >
          <Icon size={16} aria-hidden="true" />
          <span>{strings.TITLES[tool]}</span>
        </button>
      ))}
      <button
        type="button"
        className={styles.more}
        aria-label={strings.otherFaults}
        title={strings.otherFaults}
        onClick={({ currentTarget }) => onOther?.(currentTarget)}
      >
        <Ellipsis size={16} aria-hidden="true" />
      </button>
      <button type="button" className={styles.heal} title={strings.healAllHint} onClick={onHeal}>
        <HeartPulse size={16} aria-hidden="true" />
        <span>{strings.healAll}</span>
      </button>
    </div>
  );
}

/** The actions of the run's topic. The page knows no protocol: each declares its own. */
import { Crown, Eye, Pencil, Play } from 'lucide-react';
import * as strings from '#strings/topic-controls.ts';
import type { ControlAction } from '../../../core/sim/protocol/controls.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import { useScenario, useSession } from '../../document/session/session.ts';
import { controlsOf, titleOfAction } from '../controls/controls-of.ts';
import { pressAction } from '../controls/press-action.ts';
import styles from './tool-bar.module.css';

/** Longer titles, all together, need the room of their icons on a laptop. */
const ROOM_FOR_ICONS = 30;

export function TopicActions({ only }: { readonly only: (action: ControlAction) => boolean }) {
  const run = { scenario: useScenario(), protocol: useSession(({ simulation }) => simulation.protocol) };
  const actions = controlsOf(run).actions.filter(only);
  const isLong = actions.map((action) => titleOfAction(run, action)).join('').length > ROOM_FOR_ICONS;
  return (
    <fieldset className={styles.topic} aria-label={strings.actions} data-long={isLong}>
      {actions.map((action, place) => {
        const Icon = iconOf(action);
        return (
          <button
            // biome-ignore lint/suspicious/noArrayIndexKey: an action is its place
            key={place}
            type="button"
            lang={action.title === undefined ? undefined : langOf(`protocol:${run.protocol.id}`)}
            // After a click it gives up the focus, so that Space pauses the run and does not act again.
            onPointerUp={({ currentTarget }) => currentTarget.blur()}
            // A double click is one press.
            onClick={({ detail }) => (detail === 0 || detail % 2 === 1) && pressAction(action)}
          >
            <Icon size={16} aria-hidden="true" />
            {titleOfAction(run, action)}
          </button>
        );
      })}
    </fieldset>
  );
}

function iconOf(action: ControlAction) {
  if ('fault' in action) return action.fault === 'crash leader' ? Crown : Play;
  return typeof action.request === 'string' && /\bread\b/.test(action.request) ? Eye : Pencil;
}

/** A button that summarizes the system model and opens its menu. */

import { ChevronUp } from 'lucide-react';
import * as strings from '#strings/workbench.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { MenuButton } from '../../base/controls/menu-button.tsx';
import { useSession } from '../../document/session/session.ts';
import styles from './model-menu.module.css';
import { MODEL_WORDS } from './model-words.ts';

const ModelChoices = lazy(async () => (await import('./model-choices.tsx')).ModelChoices);

export function ModelMenu() {
  const { network, model } = useSession((state) => state.simulation.scenario);
  const words = [MODEL_WORDS[network.transport], MODEL_WORDS[model.process], MODEL_WORDS[model.timing]];
  return (
    <MenuButton name={strings.systemModel(words.join(', '))} className={styles.trigger} Menu={ModelChoices}>
      <span className={controls.label}>{strings.model}</span>
      {words.map((word) => (
        <span key={word} className={styles.word}>
          {word}
        </span>
      ))}
      <ChevronUp size={14} aria-hidden="true" />
    </MenuButton>
  );
}

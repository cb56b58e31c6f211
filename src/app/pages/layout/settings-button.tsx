/** Shows the speed, and opens the run's settings. */
import { Settings2 } from 'lucide-react';
import * as strings from '#strings/workbench.ts';
import { SPEEDS } from '../../../store/speeds.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { MenuButton } from '../../base/controls/menu-button.tsx';
import { speedText } from '../../base/controls/speed-slider.tsx';
import { useSession } from '../../document/session/session.ts';
import styles from './run-screen.module.css';

const RunSettings = lazy(async () => (await import('../../tools/scenario/run-settings.tsx')).RunSettings);

export function SettingsButton() {
  const text = useSession(({ speed, follows }) => speedText(follows ? speed / SPEEDS.usual : speed));
  return (
    <MenuButton
      name={`${strings.settings}: ${text}`}
      opens="dialog"
      className={classes(controls.button, styles.speed)}
      Menu={RunSettings}
    >
      <Settings2 size={14} aria-hidden="true" />
      {text}
    </MenuButton>
  );
}

/** The main settings of the run's topic. Each protocol declares its own, so nothing here is specific to one. */
import * as strings from '#strings/topic-controls.ts';
import type { Setting } from '../../../core/sim/protocol/controls.ts';
import { classes } from '../../../views/ui/classes.ts';
import { useScenario, useSession } from '../../document/session/session.ts';
import styles from './controls.module.css';
import { controlsOf } from './controls-of.ts';
import { SettingRow } from './setting-row.tsx';
import { shownSetting } from './shown-setting.ts';

interface TopicSettingsProps {
  readonly className?: string | undefined;
  /** By default, all are shown. */
  readonly only?: (setting: Setting) => boolean;
}

export function TopicSettings({ className, only = () => true }: TopicSettingsProps) {
  const run = { scenario: useScenario(), protocol: useSession(({ simulation }) => simulation.protocol) };
  const settings = controlsOf(run)
    .settings.filter(only)
    .flatMap((setting) => shownSetting(run, setting) ?? []);
  return (
    <fieldset className={classes(styles.settings, className)} aria-label={strings.settings}>
      {settings.map((setting, place) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: settings are identified by position
        <SettingRow key={place} setting={setting} />
      ))}
    </fieldset>
  );
}

/** The sliders of a protocol's main options, each with a button that plots it. */

import { ChartScatter } from 'lucide-react';
import * as strings from '#strings/inspector.ts';
import { logFailure } from '../../../scheduling/scheduler.ts';
import { useScenario, useSession } from '../../document/session/session.ts';
import { useSeesAhead } from '../../player/background/use-sees-ahead.ts';
import { SettingRow } from '../../player/controls/setting-row.tsx';
import { shownSetting } from '../../player/controls/shown-setting.ts';
import styles from './dials.module.css';

export function Dials() {
  const protocol = useSession((state) => state.simulation.protocol);
  const scenario = useScenario();
  const mayPlot = useSeesAhead();
  const dials = protocol.options.flatMap(({ id, dial }) => {
    const setting = dial && shownSetting({ protocol, scenario }, { option: id });
    return setting && setting.obstacle === undefined ? { id, setting } : [];
  });
  if (dials.length === 0) return null;
  return (
    <fieldset className={styles.dials} aria-label={strings.dials}>
      {dials.map(({ id, setting }) => (
        <div key={id}>
          <SettingRow setting={setting} />
          {mayPlot && <PlotButton option={id} name={strings.plotOption(setting.title)} />}
        </div>
      ))}
    </fieldset>
  );
}

function PlotButton({ option, name }: { readonly option: string; readonly name: string }) {
  const plot = () => import('../../player/plot/plot-edits.ts').then(({ plotOption }) => plotOption(option), logFailure);
  return (
    <button type="button" className={styles.plot} title={name} aria-label={name} onClick={plot}>
      <ChartScatter size={16} />
    </button>
  );
}

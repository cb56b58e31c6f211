/** Edits how long servers take, how many messages they hold, and whether times are random. */

import * as strings from '#strings/scenario.ts';
import { LOAD_DEFAULTS } from '../../../core/scenario/defaults.ts';
import { MAX_QUEUE } from '../../../core/scenario/limits.ts';
import { setModel } from '../../../store/edits.ts';
import controls from '../../../views/ui/controls.module.css';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import { NumberField } from '../../base/controls/number-field.tsx';
import { session, useSession } from '../../document/session/session.ts';
import styles from './scenario-panel.module.css';
import { ThousandthsField } from './thousandths-fields.tsx';

const RANDOM = [
  ['serviceTimes', strings.randomService],
  ['arrivals', strings.randomArrivals],
] as const;

export function LoadEditor() {
  const model = { ...LOAD_DEFAULTS, ...useSession((state) => state.simulation.scenario.model) };
  return (
    <section>
      <h3 className={styles.heading}>{strings.queues}</h3>
      <div className={styles.options}>
        <ThousandthsField
          label={strings.serviceTime}
          value={model.service}
          onSettle={(service) => session.edit(setModel({ service }), strings.serviceTime)}
        />
        <NumberField
          label={strings.queueSize}
          value={model.queue}
          min={1}
          max={MAX_QUEUE}
          decimals={0}
          width={64}
          onSettle={(queue) => session.edit(setModel({ queue }), strings.queueSize)}
        />
        {RANDOM.map(([key, title]) => (
          <Checkbox
            key={key}
            className={controls.row}
            checked={model[key] === 'random'}
            onChange={(checked) => {
              const value = checked ? 'random' : 'fixed';
              session.edit(setModel({ [key]: value }), title);
            }}
          >
            {title}
          </Checkbox>
        ))}
      </div>
    </section>
  );
}

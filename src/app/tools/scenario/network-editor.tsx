/** Edits the network's defaults: delay, loss, duplication and FIFO order. */

import type { ReactNode } from 'react';
import * as strings from '#strings/scenario.ts';
import { boundedFrom } from '../../../core/scenario/validate/check-model.ts';
import { setNetwork } from '../../../store/setting-edits.ts';
import controls from '../../../views/ui/controls.module.css';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import { NumberField } from '../../base/controls/number-field.tsx';
import { session, useSession } from '../../document/session/session.ts';
import styles from './scenario-panel.module.css';
import { RangeField, ThousandthsField } from './thousandths-fields.tsx';

const MS = 1000;
/** A probability has six decimal places, so a percentage has four. */
const DECIMALS = 4;

export function NetworkEditor({ children }: { readonly children?: ReactNode }) {
  const { delay, loss, duplicate, fifo } = useSession((state) => state.simulation.scenario.network);
  const setDelay = (next: readonly [number, number]) =>
    session.edit(setNetwork({ delay: next }), strings.delayToMs(next[0] / MS, next[1] / MS));
  return (
    <section>
      <h3 className={styles.heading}>{strings.network}</h3>
      <div className={styles.options}>
        {children}
        <RangeField label={strings.delay} value={delay} onSettle={setDelay} />
        <Tail />
        <span className={controls.row}>
          <NumberField
            label={strings.loss}
            value={percents(loss)}
            min={0}
            max={100}
            unit="%"
            decimals={DECIMALS}
            width={56}
            onSettle={(percent) => session.edit(setNetwork({ loss: percent / 100 }), strings.lossNamed(percent))}
          />
          <NumberField
            label={strings.duplicates}
            value={percents(duplicate)}
            min={0}
            max={100}
            unit="%"
            decimals={DECIMALS}
            width={56}
            onSettle={(percent) =>
              session.edit(setNetwork({ duplicate: percent / 100 }), strings.duplicatesNamed(percent))
            }
          />
        </span>
        <Checkbox
          className={controls.row}
          checked={fifo}
          onChange={(checked) => session.edit(setNetwork({ fifo: checked }), strings.orderOnLinks)}
        >
          {strings.messagesOnOneLinkKeep}
        </Checkbox>
      </div>
    </section>
  );
}

function percents(share: number): number {
  return Number((share * 100).toFixed(DECIMALS));
}

/** A timing model with a bound excludes a long tail. */
function Tail() {
  const tail = useSession((state) => state.simulation.scenario.network.tail ?? 0);
  const isBounded = useSession((state) => boundedFrom(state.simulation.scenario.model) < Infinity);
  if (isBounded) return null;
  const set = (next: number) => session.edit(setNetwork({ tail: next }), strings.longTail);
  return <ThousandthsField label={strings.longTail} value={tail} onSettle={set} />;
}

/** Settings for checking a history: the run within a folder, the data type and the initial value. */

import * as strings from '#strings/history.ts';
import { HISTORY_OBJECTS, type HistoryObject } from '../../../core/check/recorded-history.ts';
import controls from '../../../views/ui/controls.module.css';
import { type Option, Select } from '../../../views/ui/select.tsx';
import styles from './history-page.module.css';
import { check, useHistory } from './history-run.ts';

export const OBJECT_NAMES: Readonly<Record<HistoryObject, string>> = {
  register: strings.objectRegister,
  kv: strings.objectKeyValue,
  set: strings.objectSet,
  counter: strings.objectCounter,
  bank: strings.objectBank,
  echo: strings.objectEcho,
  'unique-ids': strings.uniqueIds,
  kafka: strings.objectKafka,
  txn: strings.objectTransactions,
};

const OBJECTS: readonly Option<HistoryObject | ''>[] = [
  { id: '', title: strings.toldFromTheOperations },
  ...HISTORY_OBJECTS.map((id) => ({ id, title: OBJECT_NAMES[id] })),
];

export function HistorySettings() {
  const { runs, run, options } = useHistory();
  return (
    <div className={styles.settings}>
      {run !== undefined && runs.length > 1 && (
        <label>
          <span className={controls.label}>{strings.oneOfRuns(runs.length)}</span>
          <Select
            value={runs.indexOf(run)}
            choices={runs.map(({ name }, id) => ({ id, title: name }))}
            onChoose={(id) => check({ run: runs[id], options: {} })}
          />
        </label>
      )}
      <label>
        <span className={controls.label}>{strings.dataType}</span>
        <Select
          value={options.object ?? ''}
          choices={OBJECTS}
          onChoose={(id) => check({ options: { ...options, object: id || undefined } })}
        />
      </label>
      <label>
        <span className={controls.label}>{strings.firstValue}</span>
        <input
          className={controls.field}
          size={8}
          spellCheck={false}
          autoCapitalize="off"
          placeholder="nil"
          value={options.initial ?? ''}
          onChange={({ target }) => check({ options: { ...options, initial: target.value || undefined } })}
        />
      </label>
    </div>
  );
}

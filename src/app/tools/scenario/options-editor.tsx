/** Edits the protocol's options, for all processes or for one. The fields are generated from the definitions. */

import { useEffect, useState } from 'react';
import * as strings from '#strings/scenario.ts';
import type { OptionValue, ProcessId, Scenario } from '../../../core/model/scenario.ts';
import { ceilingOf, overrideOf, unmetNeed, usersOf } from '../../../core/scenario/validate/option-fit.ts';
import { inheritedValue } from '../../../core/sim/engine/resolve-options.ts';
import type { OptionDefinition } from '../../../core/sim/protocol/options.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { Edit } from '../../../store/edits.ts';
import { setOption, setProcessOption } from '../../../store/option-edits.ts';
import { departureFrom } from '../../../story/departures.ts';
import controls from '../../../views/ui/controls.module.css';
import { Select } from '../../../views/ui/select.tsx';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import { NumberField } from '../../base/controls/number-field.tsx';
import { session, useSession } from '../../document/session/session.ts';
import { Dials } from './dials.tsx';
import styles from './scenario-panel.module.css';
import { RangeField, ThousandthsField } from './thousandths-fields.tsx';

export function OptionsEditor() {
  const protocol = useSession((state) => state.simulation.protocol);
  const scenario = useSession((state) => state.simulation.scenario);
  if (protocol.options.length === 0) return null;
  return (
    <section>
      <h3 className={styles.heading}>{strings.options}</h3>
      <Dials />
      <OptionFields scenario={scenario} protocol={protocol} onEdit={(edit, title) => session.edit(edit, title)} />
    </section>
  );
}

interface OptionFieldsProps {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  readonly onEdit: (edit: Edit, title: string) => void;
}

export function OptionFields({ scenario, protocol, onEdit }: OptionFieldsProps) {
  const { options } = protocol;
  const { processOptions, processes, clients } = scenario;
  const [chosen, setChosen] = useState('');
  const optionsOf = (id: ProcessId) => options.filter((option) => usersOf(option, scenario, protocol).includes(id));
  const owners = [...processes, ...clients].filter((id) => optionsOf(id).length > 0);
  const process = owners.includes(chosen) ? chosen : undefined;
  const ownerOption = (id: ProcessId) => ({
    id,
    title: strings.alone(id) + (processOptions[id] ? strings.ownValues : ''),
  });
  const shown = process === undefined ? options : optionsOf(process);
  return (
    <>
      {owners.length > 0 && (
        <label className={controls.row}>
          {strings.forLabel}
          <Select
            aria-label={strings.process}
            value={process ?? ''}
            choices={[{ id: '', title: strings.allProcesses }, ...owners.map(ownerOption)]}
            onChoose={setChosen}
          />
        </label>
      )}
      <div className={styles.options}>
        {shown.map((option) => {
          const common = inheritedValue(option, protocol, scenario, process);
          const own = process === undefined ? undefined : processOptions[process]?.[option.id];
          const set = (next: OptionValue) =>
            process === undefined
              ? onEdit(setOption(option.id, next, option.fallback), option.title)
              : onEdit(setProcessOption(process, option.id, next, common), strings.of(option.title, process));
          const need = unmetNeed(option, scenario, protocol, process);
          const override = overrideOf(option, scenario, protocol, process);
          return (
            <div key={`${process} ${option.id}`} title={option.hint}>
              {need === undefined ? (
                <OptionField
                  option={option}
                  value={own ?? common}
                  ceiling={ceilingOf(option, processes)}
                  set={set}
                  departure={(value) => departureFrom({ protocol, scenario }, option.id, value)}
                />
              ) : (
                <span className={controls.label}>
                  {override ? strings.overridden(option.title, override.by) : strings.needs(option.title, need)}
                </span>
              )}
              <p className={controls.hint}>{option.hint}</p>
            </div>
          );
        })}
      </div>
    </>
  );
}

interface OptionFieldProps {
  readonly option: OptionDefinition;
  readonly value: OptionValue;
  readonly ceiling: number;
  /** What is in force in place of a value's own rules. */
  readonly departure: (value: OptionValue) => string | undefined;
  readonly set: (next: OptionValue) => void;
}

function OptionField({ option, value, ceiling, departure, set }: OptionFieldProps) {
  const inForce = (one: OptionValue, title: string) => {
    const change = departure(one);
    return change === undefined ? title : strings.changedValue(change, title);
  };
  const field = { label: option.title, unit: option.kind.startsWith('duration') ? 'ms' : '', onSettle: set };
  switch (option.kind) {
    case 'duration':
    case 'number':
      return <ThousandthsField {...field} min={option.min} max={option.max} width={84} value={Number(value)} />;
    case 'durations':
    case 'numbers':
      // The kind guarantees the value's type.
      return <RangeField {...field} min={option.min} max={option.max} value={value as readonly [number, number]} />;
    case 'integer':
      return (
        <NumberField
          label={option.title}
          value={Math.min(Number(value), ceiling)}
          min={Math.min(option.min, ceiling)}
          max={Math.min(option.max, ceiling)}
          decimals={0}
          unit={option.unit ?? ''}
          onSettle={set}
        />
      );
    case 'text':
      return <TextOption option={option} value={value} set={set} />;
    case 'boolean':
      return (
        <Checkbox className={controls.row} checked={value === true} onChange={set}>
          {inForce(value, option.title)}
        </Checkbox>
      );
    case 'choice':
      return (
        <label className={controls.row}>
          {option.title}
          <Select
            value={String(value)}
            choices={option.choices.map((id) => ({ id, title: inForce(id, id) }))}
            onChoose={set}
          />
        </label>
      );
  }
}

/** Applied on Enter or on leaving the field, because a half-typed text may be invalid. */
function TextOption({ option, value, set }: Omit<OptionFieldProps, 'ceiling' | 'departure'>) {
  const [text, setText] = useState(String(value));
  useEffect(() => setText(String(value)), [value]);
  const settle = () => text !== value && set(text);
  return (
    <label className={controls.row}>
      {option.title}
      <input
        className={controls.field}
        value={text}
        onChange={(event) => setText(event.target.value)}
        onBlur={settle}
        onKeyDown={(event) => event.key === 'Enter' && settle()}
      />
    </label>
  );
}

/** One setting in a row: its name, and a switch, a menu or a slider. The run is recomputed during a drag. */

import { Switch } from 'radix-ui';
import { useId, useReducer } from 'react';
import * as strings from '#strings/topic-controls.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { extra } from '../../../views/ui/lazy.tsx';
import { Slider } from '../../base/controls/slider.tsx';
import { session } from '../../document/session/session.ts';
import { useSeesAhead } from '../background/use-sees-ahead.ts';
import styles from './controls.module.css';
import type { ShownSetting, ShownSlider } from './setting-view.ts';

const DialAhead = extra(async () => (await import('../map/dial-ahead.tsx')).DialAhead);

export function SettingRow({ setting }: { readonly setting: ShownSetting }) {
  const id = useId();
  const { title, hint, obstacle, value } = setting;
  return (
    <div className={styles.setting} data-kind={setting.kind} title={obstacle ?? hint}>
      <label htmlFor={id}>{title}</label>
      {setting.kind === 'slider' ? (
        <SettingSlider id={id} setting={setting} />
      ) : setting.kind === 'switch' ? (
        <Switch.Root
          id={id}
          className={classes(controls.switch, controls.harmless)}
          checked={value === 1}
          disabled={obstacle !== undefined}
          onCheckedChange={(isOn) => change(setting, Number(isOn))}
        >
          <Switch.Thumb className={controls.switchThumb} />
        </Switch.Root>
      ) : (
        <select
          id={id}
          value={value}
          disabled={obstacle !== undefined}
          onChange={({ target }) => change(setting, Number(target.value))}
        >
          {setting.choices.map((choice, index) => (
            <option key={choice} value={index}>
              {choice}
            </option>
          ))}
          {value < 0 && <option value={value}>{strings.other}</option>}
        </select>
      )}
    </div>
  );
}

/** `isSettled` false: a slider is still held. */
function change(setting: ShownSetting, value: number, isSettled = true): void {
  const text = setting.kind === 'slider' ? setting.textOf(value) : (setting.choices[value] ?? '');
  const label = strings.setTo(setting.title, text);
  if (setting.kind !== 'runs') return session.edit(setting.set(value), label, { settled: isSettled });
  const { scenario, protocol } = session.getState().simulation;
  session.replace(setting.set(value)(scenario), protocol, label, { at: 0 });
  session.playFrom(0);
}

function SettingSlider({ id, setting }: { readonly id: string; readonly setting: ShownSlider }) {
  const { title, value, range, textOf, option, varies, obstacle } = setting;
  // It includes a value that was typed outside the usual range.
  const scale = { min: Math.min(range.from, value), max: Math.max(range.to, value), step: range.step };
  const text = varies ? strings.varies : textOf(value);
  const [touches, touch] = useReducer((count: number) => count + 1, 0);
  const seesAhead = useSeesAhead() && touches > 0 && obstacle === undefined;
  return (
    <>
      <Slider
        id={id}
        name={title}
        value={value}
        {...scale}
        valueText={text}
        disabled={obstacle !== undefined}
        onChange={(next) => change(setting, next, false)}
        onTouch={touch}
        onSettle={(next) => change(setting, next)}
      />
      <span className={styles.value} aria-hidden="true">
        {text}
      </span>
      {option && seesAhead && <DialAhead option={option} {...scale} textOf={textOf} touches={touches} />}
    </>
  );
}

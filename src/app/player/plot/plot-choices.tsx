/** What a plot shows, and what it varies. */

import { memo, type ReactNode, useMemo, useState } from 'react';
import * as strings from '#strings/plot.ts';
import { BYTE_ORDER_MARK } from '../../../core/base/csv.ts';
import { abridged } from '../../../core/base/words.ts';
import type { PlotSpec } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { without } from '../../../core/sim/staging/lines.ts';
import { manualAddress } from '../../../prose/manual-address.ts';
import { loaded } from '../../../protocols/loading.ts';
import type { Plot } from '../../../story/plot/plot-data.ts';
import { DAMAGED } from '../../../story/plot/readings.ts';
import { plotCsv } from '../../../story/plot/rows.ts';
import { usualMeasure, usualValues } from '../../../story/plot/suggestions.ts';
import controls from '../../../views/ui/controls.module.css';
import { Select } from '../../../views/ui/select.tsx';
import { save } from '../../base/browser/download.ts';
import { Button } from '../../base/controls/button.tsx';
import { type MenuGroup, measureMenu, printValues, readValues, settingMenu } from './menus.ts';
import styles from './plot.module.css';
import { editPlot } from './plot-edits.ts';

interface PlotChoicesProps {
  readonly run: Simulation;
  readonly plot: Plot | undefined;
  /** The cause may be in any field, so all are shown. */
  readonly isRefused: boolean;
  readonly children: ReactNode;
}

export function PlotChoices({ run, plot, isRefused, children }: PlotChoicesProps) {
  // The fields stay while a plot is planned, and when it is refused.
  const written = useMemo(() => ({ measure: usualMeasure(run), ...run.scenario.plot }), [run]);
  const spec = plot?.spec ?? written;
  const [wantsMore, setWantsMore] = useState(false);
  const hasMore = wantsMore || isRefused;
  const shared = { run, spec };
  return (
    <>
      <div className={styles.choices}>
        <MeasureChoice {...shared} field="measure" />
        {children}
      </div>
      <div className={styles.choices}>
        <SettingChoice {...shared} place={0} />
        <Button className={styles.runs} aria-expanded={hasMore} onClick={() => setWantsMore(!hasMore)}>
          {strings.moreChoices}
        </Button>
      </div>
      {hasMore && Object.keys(spec.vary ?? {}).length > 0 && (
        <div className={styles.choices}>
          <SettingChoice {...shared} place={1} />
        </div>
      )}
      {hasMore && (
        <div className={styles.choices}>
          <MeasureChoice {...shared} field="beside" />
          <Button
            className={styles.runs}
            disabled={!plot}
            onClick={() => plot && save(`${run.protocol.id}-plot.csv`, BYTE_ORDER_MARK + plotCsv(plot), 'text/csv')}
          >
            {strings.saveCsv}
          </Button>
        </div>
      )}
    </>
  );
}

interface ChoiceProps {
  readonly run: Simulation;
  readonly spec: PlotSpec;
}

/** No measure has this name. */
const OWN = ' ';

const MeasureChoice = memo(function MeasureChoice({
  run,
  spec,
  field,
}: ChoiceProps & { readonly field: 'measure' | 'beside' }) {
  const groups = useMemo(() => measureMenu(run), [run]);
  const [wantsOwn, setWantsOwn] = useState(false);
  const text = spec[field] ?? '';
  const [, name = text, limit = ''] = (text !== DAMAGED && /^(.+) > ([\d.]+ ?[a-z%]*)$/.exec(text)) || [];
  const group = groups.find(({ items }) => items.some(({ id }) => id === name));
  const isOwn = wantsOwn || (text !== '' && group === undefined);
  const choose = (next: string) => editPlot(next === '' ? without(spec, field) : { ...spec, [field]: next });
  const none = field === 'beside' ? [{ id: '', title: strings.nothing }] : [];
  return (
    <>
      <GroupedSelect
        name={field === 'measure' ? strings.show : strings.besideIt}
        groups={[...groups, { title: strings.other, items: [...none, { id: OWN, title: strings.ownQuery }] }]}
        value={isOwn ? OWN : name}
        onChoose={(id) => {
          setWantsOwn(id === OWN);
          if (id !== OWN) choose(id);
        }}
      />
      {isOwn && <Line name={strings.query} value={text} onEnter={choose} />}
      {isOwn && <a href={manualAddress('plots')}>{strings.help}</a>}
      {!isOwn && group?.isNumeric && (
        <Line
          name={strings.howOftenAbove}
          value={limit}
          onEnter={(next) => choose(next ? `${name} > ${next}` : name)}
        />
      )}
    </>
  );
});

const SettingChoice = memo(function SettingChoice({ run, spec, place }: ChoiceProps & { readonly place: number }) {
  const varied = Object.entries(spec.vary ?? {});
  const [name = '', values = []] = varied[place] ?? [];
  const groups = useMemo(() => settingMenu(run, Object.keys(spec.vary ?? {}), place), [run, spec, place]);
  const vary = (...next: (readonly [string, readonly string[]])[]) => {
    const all = [...varied.slice(0, place), ...next, ...varied.slice(place + 1)];
    editPlot(all.length === 0 ? without(spec, 'vary') : { ...spec, vary: Object.fromEntries(all) });
  };
  const varyAsUsual = (id: string) => {
    const usual = usualValues(run, id, loaded);
    vary([id, usual.length > 0 ? usual : ['']]);
  };
  return (
    <>
      <GroupedSelect
        name={place === 0 ? strings.forEach : strings.coloursFor}
        groups={groups}
        value={name}
        onChoose={(id) => (id === '' ? vary() : varyAsUsual(id))}
      />
      {name && (
        <Line
          name={strings.values}
          value={printValues(values)}
          onEnter={(text) => (text ? vary([name, readValues(text)]) : varyAsUsual(name))}
        />
      )}
    </>
  );
});

interface GroupedSelectProps {
  readonly name: string;
  readonly groups: readonly MenuGroup[];
  readonly value: string;
  readonly onChoose: (id: string) => void;
}

function GroupedSelect({ name, groups, value, onChoose }: GroupedSelectProps) {
  const choices = groups
    .filter(({ items }) => items.length > 0)
    .map(({ title, items }) => ({ title, choices: items.map((one) => ({ ...one, title: abridged(one.title, 90) })) }));
  return (
    <label className={styles.menu}>
      <span>{name}</span>
      <Select aria-label={name} value={value} choices={choices} onChoose={onChoose} />
    </label>
  );
}

interface LineProps {
  readonly name: string;
  readonly value: string;
  readonly onEnter: (text: string) => void;
}

/** The text counts when Enter is pressed or the field is left. */
function Line({ name, value, onEnter }: LineProps) {
  const [draft, setDraft] = useState<string>();
  const enter = () => {
    setDraft(undefined);
    if (draft !== undefined && draft !== value) onEnter(draft.trim());
  };
  return (
    <label className={styles.line}>
      {name}
      <input
        className={controls.field}
        value={draft ?? value}
        spellCheck={false}
        autoCapitalize="off"
        onChange={({ target }) => setDraft(target.value)}
        onBlur={enter}
        onKeyDown={({ key }) => key === 'Enter' && enter()}
      />
    </label>
  );
}

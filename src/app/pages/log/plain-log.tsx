/** The parts of the log page for a log without clocks: its lanes, and its lines with their search. */

import { ChevronDown, ChevronUp } from 'lucide-react';
import { type CSSProperties, useMemo } from 'react';
import { shownOf } from '#strings/event-details.ts';
import * as strings from '#strings/plain-log.ts';
import { countWhile } from '../../../core/base/count-while.ts';
import { abridged } from '../../../core/base/words.ts';
import { roleText } from '../../../draw/log/draw-plain-lanes.ts';
import { shortNames } from '../../../draw/log/short-names.ts';
import { rowOfEntry, type ShownLines } from '../../../interop/logs/filter-lines.ts';
import { entryOf } from '../../../interop/logs/plain/entry.ts';
import { lanesOf, sourceOf } from '../../../media/log/lanes-of.ts';
import type { LineSearch } from '../../../store/plain-log.ts';
import list from '../../../views/inspector/event-list.module.css';
import { ProcessField, SearchField } from '../../../views/inspector/filter-bar.tsx';
import { LineList } from '../../../views/log/line-list.tsx';
import { PlainTimeline } from '../../../views/log/plain-timeline.tsx';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { IconButton } from '../../base/controls/button.tsx';
import { Checkbox } from '../../base/controls/checkbox.tsx';
import { plainStore, usePlainLog } from './current-log.ts';
import { LineDetail } from './line-detail.tsx';
import styles from './plain-log.module.css';
import { useTypedWords } from './use-typed-words.ts';

interface ShownProps {
  readonly shown: ShownLines;
}

/** More characters than a row has room for. */
const MAX_ROW_CHARACTERS = 300;
/** The widths of the columns are taken from so many lines. */
const MEASURED_LINES = 30;

export function PlainLanes({ shown }: ShownProps) {
  const view = usePlainLog((open) => open);
  const lanes = useMemo(() => lanesOf(shown), [shown]);
  if (view === undefined) return null;
  return (
    <PlainTimeline
      lanes={lanes}
      window={view.window}
      duration={shown.duration}
      selectedRow={rowOfEntry(shown, view.selected)}
      onWindow={plainStore.setWindow}
      onPress={(target) => plainStore.select(typeof target === 'number' ? shown.entries[target] : target.entry)}
    />
  );
}

export function PlainLines({ shown }: ShownProps) {
  const { execution, entries } = shown;
  const selected = usePlainLog((view) => view.selected);
  const search = usePlainLog((view) => view.search);
  const matches = usePlainLog((view) => view.matches) ?? entries;
  const names = useMemo(() => shortNames(execution.hosts), [execution]);
  const widths = useMemo(() => columnWidths(shown, names), [shown, names]);
  const isMarked = (entry: number) =>
    matches.length < entries.length && matches[countWhile(matches, (one) => one < entry)] === entry;
  return (
    <>
      <h2 className={controls.unseen}>{strings.linesOfTheLog}</h2>
      <div className={classes(list.place, styles.lines)} style={widths}>
        {search && <SearchBar shown={shown} search={search} found={matches.length} />}
        <LineList
          count={entries.length}
          selectedRow={rowOfEntry(shown, selected)}
          onSelect={(row) => plainStore.select(entries[row])}
        >
          {(row) => (
            <Line shown={shown} names={names} entry={entries[row] ?? 0} isMarked={isMarked(entries[row] ?? 0)} />
          )}
        </LineList>
      </div>
      <LineDetail
        shown={shown}
        entry={selected ?? entries.find((entry) => execution.lane[entry] !== -1) ?? entries[0]}
      />
    </>
  );
}

function SearchBar({
  shown: { execution },
  search,
  found,
}: ShownProps & { readonly search: LineSearch; readonly found: number }) {
  const typed = useTypedWords(search.words, execution.length);
  return (
    <div className={list.filters}>
      <SearchField {...typed} />
      <ProcessField
        lanes={execution.hosts}
        process={search.process}
        onChange={(process) => plainStore.search({ process })}
      />
      {search.words !== '' && (
        <>
          <IconButton
            Icon={ChevronUp}
            size={16}
            name={strings.previousMatch}
            className={styles.step}
            onClick={() => typed.onNext(-1)}
          />
          <IconButton
            Icon={ChevronDown}
            size={16}
            name={strings.nextMatch}
            className={styles.step}
            onClick={() => typed.onNext(1)}
          />
          <Checkbox
            className={styles.check}
            checked={search.filters}
            onChange={(checked) => plainStore.search({ filters: checked })}
          >
            {strings.onlyMatches}
          </Checkbox>
        </>
      )}
      <span role="status" className={classes(controls.small, list.tally)}>
        {found < execution.length && shownOf(found, execution.length)}
      </span>
    </div>
  );
}

interface LineProps extends ShownProps {
  readonly names: readonly string[];
  readonly entry: number;
  readonly isMarked: boolean;
}

function Line({ shown, names, entry, isMarked }: LineProps) {
  const { roles, lane } = shown.execution;
  const { time, words } = entryOf(shown.log, shown.execution, entry);
  const change = roles[countWhile(roles, (one) => one.entry < entry)];
  const text = abridged(words, MAX_ROW_CHARACTERS);
  return (
    <>
      <span className={classes(controls.small, styles.source)}>{sourceOf(shown, entry)}</span>
      <span className={classes(controls.small, styles.time)}>{time}</span>
      <span className={classes(controls.line, list.process)}>{names[lane[entry] ?? -1]}</span>
      <span className={list.sentence}>{isMarked ? <mark className={styles.match}>{text}</mark> : text}</span>
      {change?.entry === entry && !change.isHearsay && <span className={styles.role}>{roleText(change)}</span>}
    </>
  );
}

function columnWidths(shown: ShownLines, names: readonly string[]): CSSProperties {
  const { log, execution } = shown;
  const sample = Array.from({ length: MEASURED_LINES + 1 }, (_, index) =>
    Math.floor((index * (execution.length - 1)) / MEASURED_LINES),
  );
  const width = (texts: readonly string[], most: number) =>
    `${Math.min(Math.max(0, ...texts.map(({ length }) => length)), most) + 0.5}ch`;
  // React's types lack custom properties.
  return {
    '--source': width(
      sample.map((entry) => sourceOf(shown, entry)),
      24,
    ),
    '--time': width(
      sample.map((entry) => entryOf(log, execution, entry).time ?? ''),
      36,
    ),
    '--names': width(names, 16),
  } as CSSProperties;
}

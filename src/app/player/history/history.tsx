/** The list of what has happened up to the playhead. If a process is selected, only its rows are shown. */

import { ArrowDown } from 'lucide-react';
import {
  type KeyboardEvent,
  type RefObject,
  type UIEvent,
  useDeferredValue,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { LANGUAGE } from '#language';
import * as strings from '#strings/run-history.ts';
import { timeText } from '../../../core/base/words.ts';
import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import type { ShownRow } from '../../../story/history/history.ts';
import { classes } from '../../../views/ui/classes.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import { useSize } from '../../../views/ui/use-size.ts';
import { session, useSession } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import { ShowsPress } from '../../document/session/use-selected.ts';
import { ProcessWait } from '../effects/process-wait.tsx';
import styles from './history.module.css';
import { Row } from './row.tsx';
import { useHistory } from './use-history.ts';

interface HistoryProps {
  readonly className?: string | undefined;
  /** Whether to show a header for the selected process, with what it believes and what it is waiting for. */
  readonly hasBelief?: boolean;
  /** The page also has the full history. This copy shows only the last rows, and is not announced to screen readers. */
  readonly isCopy?: boolean;
}

/** Enough rows to fill the list on most screens. */
const LAST_ROWS = 12;
/** The list counts as scrolled to its end within this distance. */
const END_TOLERANCE_PX = 12;

export function History(props: HistoryProps) {
  return (
    <ShowsPress value>
      <Rows {...props} />
    </ShowsPress>
  );
}

function Rows({ className, hasBelief = false, isCopy = false }: HistoryProps) {
  const process = useSession(({ selection }) => (selection?.kind === 'process' ? selection.process : undefined));
  const { rows: all, from = 0 } = useHistory(process) ?? {};
  // A press can clear the selection, which brings back many rows. Render only the last rows first, so that the press is
  // painted quickly.
  const isBrief = useDeferredValue(process) !== process || isCopy;
  const rows = isBrief ? all?.slice(-LAST_ROWS) : all;
  const tabStop = rows?.find((row) => row.isCurrent) ?? rows?.at(-1);
  const named = useNames();
  const protocol = useSession((state) => state.simulation.protocol.id);
  // While the run is paused, the player's sentence is announced.
  const isSpoken = useSession((state) => state.playing) && !isCopy;
  const isOutdated = useSession((state) => state.isDragging);
  const box = useRef<HTMLDivElement>(null);
  const { isAway, follow, onScroll, unfold } = useScrolling(box, rows, from);
  return (
    <div className={classes(styles.history, className)}>
      {hasBelief && process !== undefined && rows !== undefined && <Belief process={process} />}
      <div
        ref={box}
        className={styles.rows}
        role="log"
        aria-label={process === undefined ? strings.history : strings.historyOf(named(process))}
        aria-live={isSpoken ? 'polite' : 'off'}
        aria-relevant="additions"
        tabIndex={-1}
        data-stale={isOutdated}
        onKeyDown={moveFocus}
        onScroll={onScroll}
      >
        {from === 0 && rows?.length === 0 && <p className={styles.empty}>{strings.nothingYet}</p>}
        <ol lang={langOf(`protocol:${protocol}`)}>
          {from > 0 && rows?.length === all?.length && (
            <Earlier from={from} isLatest={rows?.length === 0} onPress={unfold} />
          )}
          {rows?.map((row, index) => (
            <Row key={keyOf(rows, index)} {...propsOf(row, named)} isTabStop={row === tabStop} />
          ))}
        </ol>
      </div>
      {isAway && (
        <button type="button" className={styles.toLatest} onClick={follow}>
          <ArrowDown size={14} aria-hidden="true" />
          {strings.showLatest}
        </button>
      )}
    </div>
  );
}

/** Identical requests can have the same time, so the key also counts the identical rows before this one. */
function keyOf(rows: readonly ShownRow[], index: number): string {
  const { at, text } = rows[index] ?? {};
  return `${at} ${text} ${rows.slice(0, index).filter((one) => one.at === at && one.text === text).length}`;
}

function propsOf(row: ShownRow, named: (text: string) => string) {
  const { at, kind, about, text, isOwnText, fate, note, steps, times, isCurrent } = row;
  return {
    at,
    kind,
    about,
    times,
    isCurrent,
    goesTo: kind === 'request' ? (steps.at(-1)?.at ?? at) : at,
    text: isOwnText ? text : named(text),
    fate: fate?.text,
    tone: fate?.tone,
    note: note && named(note),
    steps: isCurrent ? steps.map((step) => named(step.text)).join('\n') : '',
  };
}

/** Keeps the end in view, unless the reader has scrolled away from it. `unfold` asks for the rows before `from`. */
function useScrolling(box: RefObject<HTMLElement | null>, rows: readonly ShownRow[] | undefined, from: TrueTime) {
  const size = useSize(box);
  const [isAway, setAway] = useState(false);
  const expandedFrom = useRef(Number.POSITIVE_INFINITY);
  const lastTop = useRef(0);
  // Changes whenever the list's height may change. It omits the repeat count, which does not affect a row's height.
  const layoutKey = rows && [from, rows.length, ...rows.slice(-LAST_ROWS).map(heightKey)].join();
  const edit = useSession(({ past, opening }) => `${opening} ${past.length}`);
  // biome-ignore lint/correctness/useExhaustiveDependencies: after each edit, scroll to the end to show its row
  useLayoutEffect(() => setAway(false), [edit]);
  useLayoutEffect(() => {
    if (!layoutKey || !size || !box.current) return;
    // After earlier rows are loaded, scroll to where they meet the rows that the user has already seen.
    const firstOldRow = [...box.current.querySelectorAll<HTMLElement>('[data-at]')].find(
      ({ dataset }) => Number(dataset.at) >= expandedFrom.current,
    );
    if (firstOldRow && from < expandedFrom.current) {
      expandedFrom.current = Number.POSITIVE_INFINITY;
      firstOldRow.scrollIntoView({ block: 'nearest' });
    } else if (!isAway) box.current.scrollTop = box.current.scrollHeight;
    // A list that shrank may be at its end again, or may have scrolled up. Do not treat that as scrolling by the user.
    if (isAtEnd(box.current)) setAway(false);
    lastTop.current = box.current.scrollTop;
  }, [box, layoutKey, size, isAway, from]);
  return {
    isAway,
    follow: () => {
      box.current?.focus({ preventScroll: true });
      setAway(false);
    },
    onScroll: ({ currentTarget: list }: UIEvent<HTMLElement>) => {
      if (isAtEnd(list) || list.scrollTop < lastTop.current) setAway(!isAtEnd(list));
      lastTop.current = list.scrollTop;
    },
    unfold: () => {
      // Move the focus first, because the pressed button may disappear.
      (box.current?.querySelector<HTMLElement>('[data-at] button') ?? box.current)?.focus({ preventScroll: true });
      expandedFrom.current = from;
      session.showEarlier();
    },
  };
}

function isAtEnd({ scrollTop, scrollHeight, clientHeight }: HTMLElement): boolean {
  return scrollHeight - scrollTop - clientHeight <= END_TOLERANCE_PX;
}

function heightKey({ isCurrent, steps, note, fate }: ShownRow): string {
  return `${isCurrent && steps.length} ${note?.length} ${fate?.text.length}`;
}

function Belief({ process }: { readonly process: ProcessId }) {
  const named = useNames();
  return (
    <div className={styles.belief}>
      <strong>{strings.historyOf(named(process))}</strong>
      <button type="button" onClick={() => session.select(undefined)}>
        {strings.showAll}
      </button>
      <ProcessWait process={process} />
    </div>
  );
}

interface EarlierProps {
  readonly from: TrueTime;
  readonly isLatest: boolean;
  readonly onPress: () => void;
}

/** The button that loads the earlier chapters of a long run. */
function Earlier({ from, isLatest, onPress }: EarlierProps) {
  return (
    <li className={styles.earlier} lang={LANGUAGE}>
      <button type="button" tabIndex={isLatest ? undefined : -1} onClick={onPress}>
        {strings.showEarlier(timeText(from))}
      </button>
    </li>
  );
}

/** The list is a single tab stop. The arrow keys move the focus between its rows. */
function moveFocus(event: KeyboardEvent): void {
  if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
  event.preventDefault();
  event.stopPropagation();
  const row = document.activeElement?.closest('li');
  (event.key === 'ArrowUp' ? row?.previousElementSibling : row?.nextElementSibling)?.querySelector('button')?.focus();
}

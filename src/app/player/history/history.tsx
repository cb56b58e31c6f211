/** What has happened up to the playhead. A selected process leaves only its own rows. */

import { type KeyboardEvent, memo, type RefObject, useDeferredValue, useId, useLayoutEffect, useRef } from 'react';
import { LANGUAGE } from '#language';
import * as strings from '#strings/run-history.ts';
import type { Size } from '../../../core/base/geometry.ts';
import { timeText } from '../../../core/base/words.ts';
import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import type { ToldRow } from '../../../tell/tell-history.ts';
import { classes } from '../../../views/ui/classes.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import { useSize } from '../../../views/ui/use-size.ts';
import { session, useSession } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import { ShowsPress } from '../../document/session/use-selected.ts';
import { ProcessWait } from '../effects/process-wait.tsx';
import { Unbroken } from '../picture/unbroken.tsx';
import styles from './history.module.css';
import { useHistory } from './use-history.ts';

interface HistoryProps {
  readonly className?: string | undefined;
  /** Up to so many last rows have their sentence. The others have their title, and the sentence's start if that is vague. */
  readonly sentences?: number;
  /** So many rows of one line come before any whole sentence. */
  readonly leastRows?: number | undefined;
  /** Another history on the page is read aloud, and has all rows and the selected process's belief. */
  readonly isCopy?: boolean;
}

/** The height of a row of one line, and what a sentence of four lines adds to it, px. */
const ROW = 24;
const SENTENCE = 52;
/** These fill the list on most screens. */
const LAST_ROWS = 12;

export function History(props: HistoryProps) {
  return (
    <ShowsPress value>
      <Rows {...props} />
    </ShowsPress>
  );
}

function Rows({ className, sentences = 0, leastRows = 3, isCopy = false }: HistoryProps) {
  const process = useSession(({ selection }) => (selection?.kind === 'process' ? selection.process : undefined));
  const { rows: all, from = 0 } = useHistory(process) ?? {};
  // A press ends a selection, and does not wait for the earlier rows that come back with that.
  const isBrief = useDeferredValue(process) !== process || isCopy;
  const rows = isBrief ? all?.slice(-LAST_ROWS) : all;
  const named = useNames();
  const protocol = useSession((state) => state.simulation.protocol.id);
  // While the run is paused, the player's sentence is announced.
  const isSpoken = useSession((state) => state.playing) && !isCopy;
  const isOutdated = useSession((state) => state.isDragging);
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const unfold = useScrolling(box, size, rows, from);
  // The latest sentence is above the picture too, so in little room more rows are worth more.
  const whole = size ? Math.min(sentences, Math.floor((size.height - leastRows * ROW) / SENTENCE)) : sentences;
  const hasBelief = process !== undefined && rows !== undefined && sentences > 0;
  return (
    <div className={classes(styles.history, className)}>
      {hasBelief && <Belief process={process} />}
      <div
        ref={box}
        className={styles.rows}
        role="log"
        aria-label={process === undefined ? strings.history : strings.historyOf(named(process))}
        aria-live={isSpoken ? 'polite' : 'off'}
        aria-relevant="additions"
        tabIndex={-1}
        data-stale={isOutdated}
        data-tight={whole < sentences && whole < 1}
        onKeyDown={moveFocus}
      >
        {from === 0 && rows?.length === 0 && <p className={styles.empty}>{strings.nothingYet}</p>}
        <ol lang={langOf(`protocol:${protocol}`)}>
          {from > 0 && rows?.length === all?.length && (
            <Earlier from={from} isLatest={rows?.length === 0} onPress={unfold} />
          )}
          {rows?.map((row, index) => (
            <Row
              key={`${row.at} ${row.title}`}
              at={row.at}
              kind={row.kind}
              title={named(row.title)}
              sentence={row.isOwnText ? row.text : named(row.text)}
              isTitleVague={row.isTitleVague}
              times={row.repeats.length + 1}
              isWhole={rows.length - index <= whole}
              isLatest={index === rows.length - 1}
            />
          ))}
        </ol>
      </div>
    </div>
  );
}

/** Keeps the latest row in view. Returns what asks for the rows before `from`. */
function useScrolling(
  box: RefObject<HTMLElement | null>,
  size: Size | undefined,
  rows: readonly ToldRow[] | undefined,
  from: TrueTime,
): () => void {
  const unfoldedAt = useRef(Number.POSITIVE_INFINITY);
  // More time or a repeat gives new rows that read the same, and must not scroll.
  const extent = rows && `${from} ${rows.length} ${rows.at(-1)?.text}`;
  useLayoutEffect(() => {
    if (!extent || !size || !box.current) return;
    // Rows that were asked for are shown from their end, which leads on to those that the user has seen.
    const seen = [...box.current.querySelectorAll<HTMLElement>('[data-at]')].find(
      ({ dataset }) => Number(dataset.at) >= unfoldedAt.current,
    );
    unfoldedAt.current = Number.POSITIVE_INFINITY;
    if (seen) seen.scrollIntoView({ block: 'nearest' });
    else box.current.scrollTop = box.current.scrollHeight;
  }, [box, extent, size]);
  return () => {
    // Its button may go away.
    (box.current?.querySelector<HTMLElement>('[data-at] button') ?? box.current)?.focus({ preventScroll: true });
    unfoldedAt.current = from;
    session.showEarlier();
  };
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

/** Stands for the chapters of a long run that have not been told. */
function Earlier({ from, isLatest, onPress }: EarlierProps) {
  return (
    <li className={styles.earlier} lang={LANGUAGE}>
      <button type="button" tabIndex={isLatest ? undefined : -1} onClick={onPress}>
        {strings.showEarlier(timeText(from))}
      </button>
    </li>
  );
}

interface RowProps extends Pick<ToldRow, 'at' | 'kind' | 'title' | 'isTitleVague'> {
  readonly sentence: string;
  readonly times: number;
  readonly isWhole: boolean;
  readonly isLatest: boolean;
}

/** Its props are plain values, so an edit renders only the rows that it changes. */
const Row = memo(function Row({ at, kind, title, sentence, isTitleVague, times, isWhole, isLatest }: RowProps) {
  const start = sentence.startsWith(`${title} `) ? sentence.slice(title.length) : ` · ${sentence}`;
  const hasStart = !isWhole && isTitleVague;
  const id = useId();
  const goThere = () => {
    session.pause(at);
  };
  return (
    <li data-at={at} data-kind={kind} data-latest={isLatest}>
      <button type="button" tabIndex={isLatest ? undefined : -1} aria-describedby={id} onClick={goThere}>
        {timeText(at)}
      </button>{' '}
      <span id={id} className={styles.words} data-clipped={hasStart}>
        <Unbroken text={isWhole ? sentence : title} />
        {hasStart && <span className={styles.start}>{start}</span>}
      </span>{' '}
      {times > 1 && <small>×{times}</small>}
    </li>
  );
});

/** The list is one stop of the Tab key. */
function moveFocus(event: KeyboardEvent): void {
  if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
  event.preventDefault();
  event.stopPropagation();
  const row = document.activeElement?.closest('li');
  (event.key === 'ArrowUp' ? row?.previousElementSibling : row?.nextElementSibling)?.querySelector('button')?.focus();
}

/** One row of the history. */

import {
  Bell,
  CircleDot,
  Clock,
  Crown,
  Eye,
  HeartPulse,
  type LucideIcon,
  Pause,
  Pencil,
  Repeat,
  Scissors,
  ShieldAlert,
  TriangleAlert,
  Unlink,
  Zap,
} from 'lucide-react';
import { memo, useId } from 'react';
import { atLeastTimes } from '#strings/run-history.ts';
import { timeText } from '../../../core/base/words.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Fact, Fate, RowKind } from '../../../story/history/row.ts';
import { session } from '../../document/session/session.ts';
import { Unbroken } from '../picture/unbroken.tsx';
import styles from './history.module.css';

const KIND_ICONS: Readonly<Record<RowKind, LucideIcon>> = {
  fault: Zap,
  end: HeartPulse,
  request: Pencil,
  requests: Repeat,
  lead: Crown,
  broken: ShieldAlert,
  harm: TriangleAlert,
  news: CircleDot,
};
const SUBJECT_ICONS: Readonly<Partial<Record<NonNullable<Fact['about']>, LucideIcon>>> = {
  read: Eye,
  pause: Pause,
  cut: Unlink,
  isolate: Scissors,
  partition: Scissors,
  skew: Clock,
  drift: Clock,
  trigger: Bell,
};

interface RowProps extends Pick<Fact, 'at' | 'kind' | 'about' | 'text'> {
  /**
   * Where a press on the row moves the playhead. For a request, this is its latest step, so that its steps are listed.
   */
  readonly goesTo: TrueTime;
  readonly fate: string | undefined;
  readonly tone: Fate['tone'] | undefined;
  readonly note: string | undefined;
  /** The steps of a request, one per line. */
  readonly steps: string;
  readonly times: number;
  readonly isCurrent: boolean;
  readonly isTabStop: boolean;
}

/** Its props are plain values, so only the rows that change are rendered. */
export const Row = memo(function Row(props: RowProps) {
  const { at, goesTo, kind, about, text, fate, tone, note, steps, times, isCurrent, isTabStop } = props;
  const id = useId();
  const Icon = (kind !== 'end' && about && SUBJECT_ICONS[about]) || KIND_ICONS[kind];
  return (
    <li className={styles.row} data-at={at} data-kind={kind} data-current={isCurrent}>
      <button
        type="button"
        tabIndex={isTabStop ? undefined : -1}
        aria-describedby={id}
        onClick={() => session.pause(goesTo)}
      >
        {timeText(at)}
      </button>{' '}
      <Icon className={styles.icon} size={20} aria-hidden="true" />
      <span id={id} className={styles.words}>
        <Unbroken text={text} /> {times > 1 && <small>({atLeastTimes(times)})</small>}
        {fate && <small data-tone={tone}>{fate}</small>}
      </span>{' '}
      {note && <p>{note}</p>}
      {steps && <p data-steps>{steps}</p>}
    </li>
  );
});

/** The labels beside the lanes: each process's name, and its role at the playhead. */
import { memo } from 'react';
import type { Tone } from '../../core/sim/protocol/presentation.ts';
import type { ProcessId, TrueTime } from '../../core/sim/scenario.ts';
import type { Trace } from '../../core/sim/trace/trace.ts';
import { epochOf, type LaneSpans, spanAt } from '../../draw/timeline/lane-spans.ts';
import type { Row, Rows } from '../../draw/timeline/rows.ts';
import type { Tones } from '../../draw/timeline/tones.ts';
import type { Intents } from '../intents.ts';
import { classes } from '../ui/classes.ts';
import { afterLongPress } from '../ui/long-press.ts';
import { anchorOf } from '../ui/on-screen.ts';
import styles from './lanes.module.css';
import toneStyles from './tones.module.css';

interface LaneLabelsProps {
  readonly trace: Trace;
  /** By lane. */
  readonly names: readonly string[];
  readonly spans: LaneSpans;
  readonly rows: Rows;
  readonly tones: Tones;
  readonly cursor: TrueTime;
  readonly narrow: boolean;
  readonly selected: ProcessId | undefined;
  readonly laneNote: ((process: ProcessId) => string) | undefined;
  readonly laneRole: ((process: ProcessId) => string | undefined) | undefined;
  readonly intents: Pick<Intents, 'onSelect' | 'onOpen'>;
}

export function LaneLabels(props: LaneLabelsProps) {
  const { trace, spans, rows, tones, cursor, laneNote, laneRole } = props;
  return rows.rows.map((row) => {
    const process = trace.lanes[row.lane] ?? '';
    const lane = spans.lanes[row.lane];
    const span = spanAt(lane?.roles ?? [], cursor);
    const role = span?.event === undefined ? (laneRole?.(process) ?? span?.role) : span.role;
    const outage = spanAt(lane?.outages ?? [], cursor);
    const epoch = epochOf(span?.detail)?.text ?? '';
    return (
      <LaneLabel
        key={process}
        process={process}
        name={props.names[row.lane] ?? process}
        row={row}
        tone={outage !== undefined ? 'out' : tones.role(role)}
        now={outage?.kind ?? [tones.title(role), epoch].filter((part) => part !== '').join(' · ')}
        epoch={outage === undefined ? epoch : outage.kind}
        note={outage === undefined ? (laneNote?.(process) ?? '') : ''}
        narrow={props.narrow}
        plain={row.client || trace.timeless}
        selected={props.selected === process}
        onSelect={props.intents.onSelect}
        onOpen={props.intents.onOpen}
      />
    );
  });
}

interface LaneLabelProps extends Pick<Intents, 'onSelect' | 'onOpen'> {
  readonly process: ProcessId;
  readonly name: string;
  readonly row: Row;
  readonly tone: Tone | 'out';
  readonly now: string;
  readonly epoch: string;
  readonly note: string;
  readonly narrow: boolean;
  /** It has no role to show. */
  readonly plain: boolean;
  readonly selected: boolean;
}

const LaneLabel = memo(function LaneLabel(props: LaneLabelProps) {
  const { process, name, row, tone, now, epoch, note, narrow, plain, selected, onSelect, onOpen } = props;
  const open = (label: HTMLElement) => {
    onSelect({ kind: 'process', process });
    onOpen({ kind: 'process', process }, anchorOf(label));
  };
  return (
    <button
      type="button"
      className={classes(styles.laneLabel, narrow && styles.narrow, selected && styles.chosenLane)}
      style={{ top: row.y - 12 }}
      data-process={process}
      aria-label={`${name}${now === '' ? '' : `, ${now}`}`}
      title={now === '' ? process : `${process}: ${now}`}
      onClick={(event) => open(event.currentTarget)}
      onPointerDown={(event) => {
        const { currentTarget } = event;
        afterLongPress(event, () => open(currentTarget));
      }}
    >
      <span className={styles.laneName}>{name}</span>
      {!plain && (
        <span
          className={classes(
            styles.roleDot,
            toneStyles[tone],
            tone === 'leading' && styles.filled,
            tone === 'out' && styles.dotted,
          )}
        />
      )}
      {!narrow && <span className={styles.laneNow}>{epoch}</span>}
      {!narrow && note !== '' && <span className={styles.laneNote}>{note}</span>}
    </button>
  );
});

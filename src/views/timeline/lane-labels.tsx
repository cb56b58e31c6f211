/** The labels beside the lanes: each process's name. Screen readers also get its role at the playhead. */
import { memo } from 'react';
import type { ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { Row, Rows } from '../../draw/timeline/axes/rows.ts';
import { epochOf, type LaneSpans, spanAt } from '../../draw/timeline/lanes/lane-spans.ts';
import type { Tones } from '../../draw/timeline/tones.ts';
import type { Intents } from '../intents.ts';
import { classes } from '../ui/classes.ts';
import { afterLongPress } from '../ui/long-press.ts';
import { anchorOf } from '../ui/on-screen.ts';
import styles from './lanes.module.css';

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

  readonly intents: Pick<Intents, 'onSelect' | 'onOpen'>;
}

export function LaneLabels(props: LaneLabelsProps) {
  const { trace, spans, rows, tones, cursor } = props;
  return rows.ordered.map((row) => {
    const process = trace.lanes[row.lane] ?? '';
    const lane = spans.lanes[row.lane];
    const span = spanAt(lane?.roles ?? [], cursor);

    const outage = spanAt(lane?.outages ?? [], cursor);
    const epoch = epochOf(span?.detail)?.text ?? '';
    return (
      <LaneLabel
        key={process}
        process={process}
        name={props.names[row.lane] ?? process}
        row={row}
        now={outage?.kind ?? [tones.title(span?.role), epoch].filter((part) => part !== '').join(', ')}
        narrow={props.narrow}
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

  readonly now: string;

  readonly narrow: boolean;

  readonly selected: boolean;
}

const LaneLabel = memo(function LaneLabel(props: LaneLabelProps) {
  const { process, name, row, now, narrow, selected, onSelect, onOpen } = props;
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
    </button>
  );
});

/** Shows a run's client history and whether it is linearizable. */

import { useMemo } from 'react';
import * as strings from '#strings/history.ts';
import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { World } from '../../core/sim/world.ts';
import { LONG, PAGE } from '../../draw/history/checked-page.ts';
import { seconds } from '../../draw/history/operation-words.ts';
import { useTask } from '../../scheduling/use-task.ts';
import { nameOf, withNames } from '../../story/names.ts';
import controls from '../ui/controls.module.css';
import { HistoryPicture } from './history-picture.tsx';
import { OperationTable } from './operation-table.tsx';
import styles from './run-history.module.css';
import { useCheckedPage } from './use-checked-page.ts';

export interface RunHistoryProps {
  readonly protocol: ProtocolDefinition;
  readonly scenario: Scenario;
  readonly world: Pick<World, 'at'>;
  readonly trace: Trace;
  readonly onSeek: (at: TrueTime) => void;
}

export function RunHistory({ trace, ...props }: RunHistoryProps) {
  const computed = useTask([trace], () => trace.readOperations()).last;
  // Never show a stale result from another run.
  const isThis = computed !== undefined && (computed.inputs[0] === trace || trace.continues(computed.inputs[0]));
  return isThis ? <History {...props} latest={computed.value} /> : null;
}

function History({
  world,
  latest,
  onSeek,
  ...run
}: Omit<RunHistoryProps, 'trace'> & { readonly latest: Trace['operations'] }) {
  const onKeys = useMemo(() => latest.filter(({ args }) => args === undefined), [latest]);
  const { protocol, scenario } = run;
  const earlier = useMemo(() => protocol.earlierWrites?.(scenario) ?? [], [protocol, scenario]);
  const { all, first, verdict, places, excerpt } = useCheckedPage(onKeys, world.at, earlier);
  const operations = useMemo(() => (all.length > LONG ? all.slice(first, first + PAGE) : all), [all, first]);
  if (operations.length === 0) return <p className={`${controls.hint} ${styles.panel}`}>{strings.noOperations}</p>;
  const seek = (index: number) => onSeek(all[index]?.invoke ?? 0);
  return (
    <div className={styles.panel}>
      <p className={styles.says} data-verdict={verdict?.verdict}>
        {withNames(run, verdict?.message ?? '…')}
      </p>
      <HistoryPicture
        excerpt={excerpt}
        first={first}
        count={all.length}
        places={places}
        operations={operations}
        verdict={verdict}
        cursor={world.at}
        timeText={seconds}
        nameOf={(client) => nameOf(run, client)}
        onSelect={seek}
      />
      <OperationTable places={places} operations={operations} verdict={verdict} chosen={undefined} timeText={seconds} />
    </div>
  );
}

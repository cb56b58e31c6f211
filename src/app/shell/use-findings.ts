/** The one way by which verdicts and matches of the run in hand reach the desk, so that no part tells more than another. */
import { type Findings, findingsAt } from '../../model/findings.ts';
import { useCursor, useSimulation } from './session.ts';
import { useUi } from './ui.ts';

/** While a question waits for its answer they end at the playhead. */
export function useFindings(): Findings {
  const simulation = useSimulation();
  const veiled = useUi(({ asking }) => asking !== undefined);
  const cursor = useCursor(veiled);
  return veiled ? findingsAt(simulation, cursor) : simulation;
}

/** A hook that replaces process ids in a text with the current run's display names. */
import { withNames } from '../../../story/names.ts';
import { useScenario, useSession } from './session.ts';

export function useNames(): (text: string) => string {
  const protocol = useSession((state) => state.simulation.protocol);
  const scenario = useScenario();
  return (text) => withNames({ protocol, scenario }, text);
}

/** What the views of diagrams, histories and statecharts take. */

import type { Selection } from '../model/selection.ts';
import type { ProtocolDefinition } from '../sim/protocol.ts';
import type { Scenario, TrueTime } from '../sim/scenario.ts';
import type { Trace } from '../sim/trace/trace.ts';
import type { World } from '../sim/world.ts';
import type { Intents } from './intents.ts';

export interface FigureProps {
  readonly world: World;
  readonly trace: Trace;
  readonly protocol: ProtocolDefinition;
  readonly scenario: Scenario;
  readonly selection: Selection;
  readonly onSelect: (target: Selection) => void;
  readonly onOpen: Intents['onOpen'];
  readonly onSeek: (at: TrueTime) => void;
}

/** What the views of diagrams, histories and statecharts take. */

import type { Scenario, TrueTime } from '../core/model/scenario.ts';
import type { Trace } from '../core/model/trace/trace.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import type { World } from '../core/sim/world.ts';
import type { Selection } from '../story/view/selection.ts';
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

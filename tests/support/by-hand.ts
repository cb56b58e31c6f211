/** Plays a run by hand, as the page does. */
import { type Move, offersIn, withMove } from '../../src/core/hand/offers.ts';
import { takeOver } from '../../src/core/hand/play.ts';
import '../../src/protocols/catalog.ts';
import type { Scenario } from '../../src/core/model/scenario.ts';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { advance, begin, rewind, type Simulation, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { loaded, protocolOf } from '../../src/protocols/loading.ts';
import { momentAfter } from '../../src/store/edit-moment.ts';

export class Player {
  run: Simulation;
  at: number;

  constructor(text: string, at = 0) {
    const parsed = parseText(text, loaded);
    const protocol = parsed.ok ? protocolOf(parsed.value) : undefined;
    if (!parsed.ok || protocol === undefined) throw new Error(JSON.stringify(parsed));
    const scenario = parsed.value;
    this.run = advance(begin(scenario, protocol), Math.min(at + 1000, scenario.duration));
    this.at = momentAfter(this.run, at);
    this.edit(takeOver(scenario, this.at));
  }

  get world() {
    return worldAt(this.run, this.at);
  }

  get moves(): readonly Move[] {
    return offersIn(this.run, this.world).flatMap(({ moves }) => moves);
  }

  play(...moves: readonly Move[]): this {
    for (const move of moves) {
      const { scenario, at } = withMove(this.run, this.world, move);
      this.at = at;
      this.edit(scenario);
    }
    return this;
  }

  private edit(scenario: Scenario): void {
    const normal = normalScenario(scenario, this.run.protocol);
    if (!normal.ok) throw new Error(normal.error.map(({ message }) => message).join('\n'));
    this.run = advance(rewind(this.run, normal.value)[0], this.at);
  }
}

/** Reads messages as the bands of a scene describe them. */
import * as strings from '#strings/scene.ts';
import { own } from '../../../core/base/own.ts';
import type { PhaseReader, Phases } from '../../../core/scene/phases.ts';
import { isRoutine } from '../../../story/notable.ts';
import type { Run } from '../input/content.ts';

export function readerOf({ bands = {} }: Phases, run: Run): PhaseReader {
  if (typeof bands === 'function') return bands(run.scenario, run.trace);
  return {
    usual: Object.entries(bands).map(([type, { title = type }]) => title),
    phaseOf({ id, type, payload }) {
      const band = own(bands, type);
      if (band === undefined && isRoutine(run, id)) return undefined;
      const { title = type, says = run.protocol.caption(type, payload) } = band ?? {};
      return { title, says: says === type ? '' : says };
    },
    tallyOf({ process, latest, heardInBand }) {
      const needs = own(bands, latest.type)?.needs;
      if (needs === undefined) return undefined;
      const hasVoted = (id: string) => heardInBand.some((send) => send.process === id) || undefined;
      const votes = run.scenario.processes.filter((id) => id !== process || hasVoted(id)).map(hasVoted);
      return { heading: strings.needs(needs), votes };
    },
  };
}

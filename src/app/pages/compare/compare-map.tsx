/** One run's fault map on the Compare page. A press adds the fault to that run, and plays both. */
import { useCallback } from 'react';
import { valueOrThrow } from '../../../core/base/result.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import { normalScenario } from '../../../core/scenario/normal.ts';
import { play, type SideBySideStore, type SideName, seek } from '../../../store/side-by-side.ts';
import { withFault } from '../../../story/map/fault-map.ts';
import type { MapFault } from '../../../story/map/map-figure.ts';
import { currentHash } from '../../base/browser/page-address.ts';
import { allowsMotion } from '../../document/session/playing.ts';
import { ToldMap } from '../../player/map/told-map.tsx';
import { useFaultMap } from '../../player/map/use-fault-map.ts';
import { setComparedRun, useCompared, useSnapshot } from '../../tools/compare/compare.ts';

interface ComparedMapProps {
  readonly store: SideBySideStore;
  readonly side: SideName;
  readonly fault: MapFault;
}

export function ComparedMap({ store, side, fault }: ComparedMapProps) {
  const { simulation } = useSnapshot(store, side);
  const { scenario, protocol } = simulation;
  const onPress = useCallback(
    (pressed: Fault) => {
      // This page has no Undo, so Back returns to the maps.
      history.pushState(null, '', currentHash());
      useCompared.setState({ map: undefined });
      const edited = valueOrThrow(normalScenario(withFault(scenario, pressed), protocol), 'a tried run');
      setComparedRun(store, side, { scenario: edited, protocol });
      seek(store, pressed.at);
      play(store, allowsMotion());
    },
    [store, side, scenario, protocol],
  );
  return <ToldMap shown={useFaultMap(simulation, fault)} onPress={onPress} />;
}

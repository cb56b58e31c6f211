import * as strings from '#strings/map.ts';
import { MAP_FAULTS, type MapFault } from '../../../story/map/map-figure.ts';
import { FAULT_TITLES } from '../../../story/map/tell-map.ts';
import { Select } from '../../../views/ui/select.tsx';

interface FaultChoiceProps {
  readonly fault: MapFault;
  readonly className?: string | undefined;
  readonly onChoose: (fault: MapFault) => void;
}

const CHOICES = MAP_FAULTS.map((id) => ({ id, title: FAULT_TITLES[id] }));

export function FaultChoice({ fault, ...props }: FaultChoiceProps) {
  return <Select aria-label={strings.faultToTry} choices={CHOICES} value={fault} {...props} />;
}

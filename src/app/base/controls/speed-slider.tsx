/** A logarithmic slider for the playback speed. */
import * as strings from '#strings/controls.ts';
import { SPEEDS } from '../../../store/speeds.ts';
import { Slider } from './slider.tsx';

const STEPS_PER_DOUBLING = 4;

interface SpeedSliderProps {
  /** Simulated seconds per real second. */
  readonly speed: number;
  /** The text for screen readers. Defaults to the speed factor. */
  readonly text?: string;
  readonly onSpeed: (speed: number) => void;
}

export function SpeedSlider({ speed, text = speedText(speed), onSpeed }: SpeedSliderProps) {
  return (
    <Slider
      name={strings.speed}
      value={Math.round(Math.log2(speed) * STEPS_PER_DOUBLING)}
      min={Math.ceil(Math.log2(SPEEDS.min) * STEPS_PER_DOUBLING)}
      max={Math.ceil(Math.log2(SPEEDS.max) * STEPS_PER_DOUBLING)}
      step={1}
      valueText={text}
      onChange={(steps) => onSpeed(2 ** (steps / STEPS_PER_DOUBLING))}
    />
  );
}

/** `1/20×` below one, `2×` above. */
export function speedText(speed: number): string {
  return speed >= 0.95 ? `${Number(speed.toFixed(1))}×` : `1/${Math.round(1 / speed)}×`;
}

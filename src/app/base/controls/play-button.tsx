/** The play/pause button. */
import { Pause, Play } from 'lucide-react';
import * as strings from '#strings/controls.ts';
import controls from '../../../views/ui/controls.module.css';

interface PlayButtonProps {
  readonly playing: boolean;
  readonly onPlay: (playing: boolean) => void;
}

export function PlayButton({ playing, onPlay }: PlayButtonProps) {
  const Icon = playing ? Pause : Play;
  return (
    <button
      type="button"
      className={controls.play}
      data-play
      aria-label={playing ? strings.pause : strings.play}
      onClick={() => onPlay(!playing)}
    >
      <Icon size={19} fill="currentColor" aria-hidden="true" />
    </button>
  );
}

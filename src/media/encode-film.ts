/** Paints a film frame by frame for an encoder, so the file is the same on a slow machine as on a fast one. */
import type { Film } from './film.ts';
import { paintIllustration } from './paint.ts';

export interface Encoder {
  readonly context: CanvasRenderingContext2D;
  /** Appends what is on the canvas. */
  add(durationMs: number): void | Promise<void>;
  finish(): Blob | Promise<Blob>;
  cancel?(): Promise<void>;
}

/** Takes the share of the work that is done, and lets the page respond. It rejects to cancel the work. */
export type ReportProgress = (share: number) => Promise<void>;

export async function encodeFilm(film: Film, encoder: Encoder, report: ReportProgress): Promise<Blob> {
  try {
    for (const [index, frame] of film.frames.entries()) {
      await report(index / film.frames.length);
      await paintIllustration(encoder.context, film.draw(frame));
      await encoder.add(frame.durationMs);
    }
  } catch (error) {
    await encoder.cancel?.();
    throw error;
  }
  return encoder.finish();
}

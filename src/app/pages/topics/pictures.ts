import { load } from '../../../protocols/loading.ts';
import { openGalleryRun } from '../../document/catalog/gallery-runs.ts';
import type { PicturedRun } from '../../player/picture/run-thumbnail.tsx';

/** undefined: the run cannot be read. */
export async function galleryPicture(protocolId: string, path: string): Promise<PicturedRun | undefined> {
  await load(protocolId);
  return openGalleryRun(protocolId, path);
}

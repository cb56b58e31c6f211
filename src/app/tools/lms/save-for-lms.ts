/** Saves a SCORM package that opens an address of the lab. */

import * as strings from '#strings/lesson-editor.ts';
import { Fnv64 } from '../../../core/model/trace/fnv.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { save } from '../../base/browser/download.ts';
import { scormPackage } from './scorm-package.ts';
import { labThatOpens } from './whole-lab.ts';

/** Returns a status message. */
export async function saveForLms(title: string, fileName: string, address: string): Promise<string> {
  const page = await labThatOpens(`?embed${address}`);
  if (!page.ok) return page.error;
  const digest = new Fnv64();
  digest.add(address);
  save(`${fileName}-scorm.zip`, await schedule(scormPackage(title, digest.digest(), page.value)), 'application/zip');
  return strings.scormPackageSavedAdd;
}

/** First values of vector clocks: `initial S1 vector=2,0,0`. */
import type { Json, Problem, Result, Scenario } from '../../toolkit.ts';
import { fail, ok, readFields, wholeNumber } from '../../toolkit.ts';

export const VECTOR_HELP = 'whole numbers from 0 to 1000000, one for each process, as in 2,0,0';

export function readVector(values: Readonly<Record<string, Json>>): Result<unknown, string> {
  const vector = (value: Json) => (isVector(value) ? ok(value) : fail(`must be ${VECTOR_HELP}`));
  const read = readFields({ vector }, values);
  return read.ok ? ok({ counter: values.vector }) : read;
}

/** No process can know of more events than another has had. Vectors that did would order concurrent events. */
export function checkVectors({ processes, initial }: Scenario): Problem | undefined {
  const vectors = processes.map((id) => {
    const given = initial[id]?.vector;
    return { id, path: `initial.${id}`, vector: isVector(given) ? given : processes.map(() => 0) };
  });
  const misfit = vectors.find(({ vector }) => vector.length !== processes.length);
  if (misfit !== undefined)
    return { path: misfit.path, message: `vector needs ${processes.length} numbers, for ${processes.join(', ')}` };
  for (const [place, owner] of vectors.entries()) {
    const own = owner.vector[place] ?? 0;
    const ahead = vectors.find(({ vector }) => (vector[place] ?? 0) > own);
    if (ahead === undefined) continue;
    const known = ahead.vector[place] ?? 0;
    const line = `initial ${owner.id} vector=${owner.vector.with(place, known)}`;
    const message = `${ahead.id} knows of event ${known} of ${owner.id}, which has counted only to ${own}: write "${line}"`;
    return { path: ahead.path, message };
  }
  return undefined;
}

function isVector(value: Json | undefined): value is readonly number[] {
  return Array.isArray(value) && value.every((count) => wholeNumber()(count).ok);
}

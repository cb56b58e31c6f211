/** The two vectors of an open question about a receive event, as its picture describes them, and the receiver's lane. */
export async function vectorsOn(page) {
  const words = await page.getByRole('img', { name: /^Message from/ }).getAttribute('aria-label');
  const [received, own] = words.match(/\[.*?\]/g).map((text) => JSON.parse(text));
  const merged = own.map((count, lane) => Math.max(count, received[lane]));
  const lane = 'ABC'.indexOf(/\. Process (\w)/.exec(words)[1]);
  return { merged, right: merged.with(lane, merged[lane] + 1) };
}
